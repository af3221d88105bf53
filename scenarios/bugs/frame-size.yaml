# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: bug-frame-size
about: A partition report exceeds pekko.framesize, and the error is ignored.
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.adaptive.auto-parallelism.max-parallelism: 32768
  pekko.framesize: 128k
cluster: {workers: 1, slots: 1, reconnect: 10 ms}
master: {start: 1 s, standby: true}
ha: {detect: 4 s}
storage: ideal
job:
  stages:
    - {name: map, parallelism: 1, duration: 10 s, output: 1 mb}
    - {name: reduce, parallelism: auto, duration: 10 s, inputs: [{from: map}]}
faults:
  - {at: 15 s, kill: jobmanager}
expect: {allow: [known-issues]}
