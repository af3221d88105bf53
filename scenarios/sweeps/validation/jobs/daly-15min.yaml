# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: daly.yaml
name: segments-mtbf-15min
about: The job of Daly's model; the JobManager fails every 15 min.
# By itself with the segments of Daly's optimum; those of 2 h would hardly ever end.
job:
  stages:
    - {name: segments, parallelism: 60, duration: 846 s}
faults:
  - {every: {exponential: {mean: 15 min}}, kill: jobmanager}
