# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../zookeeper.yaml
name: split-request
about: The JobManager pauses for 13 s while a FileSource requests splits
master: {standby: false, restart: 5 s}
job:
  stages:
    - {name: src, parallelism: 4, duration: 6 s, output: 256 kb, source: {connector: filesystem,
       splits: 48}}
    - {name: last, parallelism: 4, duration: 2 s, inputs: [{from: src}]}
faults:
  - {at: 3 s, freeze: master, for: 13 s}
