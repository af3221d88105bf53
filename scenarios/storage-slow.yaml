# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: storage-slow
about: How much longer does a failover take if the storage is 1,000 times slower?
faults:
  - {name: load, at: 40%, slow: storage, factor: 1000, for: 10 min}
  - {name: crash, when: {stage: join, finished: 90%}, kill: jobmanager}
expect:
  outcome: finished
  outage: {at-least: 45 s}
