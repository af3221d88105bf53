# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: storage-freeze
about: What does a crash cost during a NameNode failover of two minutes?
faults:
  - {name: namenode, when: {stage: scan, finished: 100%}, freeze: namenode, for: 2 min}
  - {name: crash, when: {stage: join, finished: 50%}, kill: jobmanager}
# The job runs on during the freeze, but the join gets no event file. The new JobManager waits.
expect:
  outcome: finished
  outage: {at-least: 90 s}
  lost-work.not-recorded: {at-least: 1 min}
