# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../zookeeper.yaml
name: pauses-session-45s
about: Three pauses of 10 s, of which two begin just before a ping to ZooKeeper is due
config:
  cluster.registration.initial-timeout: 10 s
  high-availability.zookeeper.client.session-timeout: 45 s
master: {standby: false, restart: 5 s}
job:
  stages:
    - {name: src, parallelism: 4, duration: 2 s, output: 256 kb, source: {assignment: fixed,
       batch-snapshot: true}}
    - {name: mid, parallelism: 4, duration: 60 s, output: 256 kb, inputs: [{from: src}]}
    - {name: last, parallelism: 4, duration: 2 s, inputs: [{from: mid}]}
faults:
  - {at: 4 s, freeze: master, for: 10 s}
  - {at: 26 s, freeze: master, for: 10 s}
  - {at: 48 s, freeze: master, for: 10 s}
