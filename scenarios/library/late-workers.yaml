# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: late-workers
about: How much of a wide job is adopted from TaskManagers that report after the timeout?
cluster: {workers: 70, slots: 4, reconnect: {uniform: {from: 0 s, to: 80 s}}}
engine: {early-reports: true}
job:
  stages:
    - {name: a, parallelism: 1200, duration: {uniform: {from: 1 min, to: 3 min}}, output: 1 mb}
    - {name: b, parallelism: 400, duration: 2 min, inputs: [{from: a, exchange: pointwise}]}
    - {name: c, parallelism: 600, duration: 2 min, inputs: [{from: b, exchange: pointwise}]}
faults:
  - {name: first, when: {stage: b, finished: 50%}, kill: jobmanager}
  - {name: second, when: {stage: c, finished: 50%}, terminate: jobmanager}
expect:
  state: FINISHED
  outcome: finished
