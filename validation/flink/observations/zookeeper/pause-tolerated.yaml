# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../zookeeper.yaml
name: pause-tolerated
about: The JobManager pauses for 27 s, and tolerates a suspended connection
config:
  cluster.registration.initial-timeout: 10 s
  high-availability.zookeeper.client.tolerate-suspended-connections: true
master: {standby: false, restart: 5 s}
job:
  stages:
    - {name: src, parallelism: 4, duration: 2 s, output: 256 kb, source: {assignment: fixed,
       batch-snapshot: true}}
    - {name: mid, parallelism: 4, duration: 4 s, output: 256 kb, inputs: [{from: src}]}
    - {name: last, parallelism: 4, duration: 2 s, inputs: [{from: mid}]}
faults:
  - {at: 4 s, freeze: master, for: 27 s}
