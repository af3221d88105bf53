# SPDX-License-Identifier: GPL-3.0-or-later
#
# 117 h of work in segments of t = 234, 195, 156, 117, 90, 78, 58.5 min, each with a dump of 5 min:
# the shortest expected time is Daly's optimum, printed as 117 min.
version: 1
name: validation-daly-24h
about: How long should a segment be when the JobManager fails every 24 h, R = 10 min, d = 5 min?
scenario: jobs/daly-24h.yaml
axes:
  - path: job.stages.segments.duration
    name: segment
    values: [14340 s, 12000 s, 9660 s, 7320 s, 5700 s, 4980 s, 3810 s]
    with:
      - {path: job.stages.segments.parallelism, values: [30, 36, 45, 60, 78, 90, 120]}
replications: 400
