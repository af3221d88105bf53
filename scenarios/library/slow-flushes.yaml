# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: slow-flushes
about: Are events flushed in time if a flush can outlast the flush interval?
storage: {profile: hdfs, flush: {uniform: {from: 0 s, to: 2 s}}}
faults:
  - {name: crash, when: {stage: join, finished: 50%}, kill: jobmanager}
expect:
  state: FINISHED
  outcome: finished
