# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../zookeeper.yaml
name: pause-30s
about: The JobManager pauses for 30 s, with the default session
config:
  cluster.registration.initial-timeout: 10 s
master: {standby: false, restart: 5 s}
job:
  stages:
    - {name: src, parallelism: 4, duration: 2 s, output: 256 kb, source: {assignment: fixed,
       batch-snapshot: true}}
    - {name: mid, parallelism: 4, duration: 4 s, output: 256 kb, inputs: [{from: src}]}
    - {name: last, parallelism: 4, duration: 2 s, inputs: [{from: mid}]}
faults:
  - {at: 4 s, freeze: master, for: 30 s}
