# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../four-slots-advised.yaml
name: drain-advised
about: A drain of the JobManager, which is process 1, and a TaskManager, with the advised options
job:
  stages:  # the last stage outlasts the grace period
    - {name: src, parallelism: 8, duration: 2 s, output: 256 kb, source: {assignment: fixed,
       batch-snapshot: true}}
    - {name: mid, parallelism: 8, duration: 4 s, output: 256 kb, inputs: [{from: src}]}
    - {name: last, parallelism: auto, duration: 20 s, inputs: [{from: mid}]}
faults:
  - {at: 9 s, drain: master, workers: 1}
