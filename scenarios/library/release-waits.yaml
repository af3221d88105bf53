# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: release-waits
about: Do partitions survive until a recovery point of their consumers is durable?
faults:
  - {name: stall, when: {stage: count, finished: 50%}, freeze: storage, for: 1 min}
  - {name: crash, when: {stage: join, finished: 10%}, kill: jobmanager}
expect:
  state: FINISHED
  outcome: finished
  lost-work.partition-released: {equals: 0 s}
