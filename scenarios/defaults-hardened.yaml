# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: defaults-hardened
about: What does a crash in the second stage cost under the hardened profile?
profile: hardened
faults:
  - {when: {stage: join, finished: 20%}, kill: jobmanager}
# The scan comes back from the checkpoint that replaced the log at its end, and what the join had
# finished up to the last flush comes back, too, since the join has no coordinator.
expect:
  state: FINISHED
  outcome: finished
  lost-work.not-snapshotted: {equals: 0 s}
  finished-forgotten: {at-most: 8}
