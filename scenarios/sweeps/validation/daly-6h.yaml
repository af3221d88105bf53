# SPDX-License-Identifier: GPL-3.0-or-later
#
# 57 h of work in segments of t = 114, 90, 76, 57, 45, 38, 28.5 min, each with a dump of 5 min:
# the shortest expected time is Daly's optimum, printed as 57 min.
version: 1
name: validation-daly-6h
about: How long should a segment be when the JobManager fails every 6 h, R = 10 min, d = 5 min?
scenario: jobs/daly-6h.yaml
axes:
  - path: job.stages.segments.duration
    name: segment
    values: [7140 s, 5700 s, 4860 s, 3720 s, 3000 s, 2580 s, 2010 s]
    with:
      - {path: job.stages.segments.parallelism, values: [30, 38, 45, 60, 76, 90, 120]}
replications: 400
