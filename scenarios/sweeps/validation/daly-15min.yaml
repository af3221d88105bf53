# SPDX-License-Identifier: GPL-3.0-or-later
#
# 9.1 h of work in segments of t = 18.2, 13, 10.5, 9.1, 7.8, 6.5, 4.55 min, each with a dump of 5 min:
# the shortest expected time is Daly's optimum, printed as 9.1 min.
version: 1
name: validation-daly-15min
about: How long should a segment be when the JobManager fails every 15 min, R = 10 min, d = 5 min?
scenario: jobs/daly-15min.yaml
axes:
  - path: job.stages.segments.duration
    name: segment
    values: [1392 s, 1080 s, 930 s, 846 s, 768 s, 690 s, 573 s]
    with:
      - {path: job.stages.segments.parallelism, values: [30, 42, 52, 60, 70, 84, 120]}
replications: 250
