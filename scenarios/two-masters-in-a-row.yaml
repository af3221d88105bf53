# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: two-masters-in-a-row
about: Does a second failover keep what the first one recovered?
profile: hardened
faults:
  - {name: first, when: {stage: join, finished: 30%}, kill: jobmanager}
  - {name: second, when: {stage: join, finished: 80%}, kill: jobmanager}
# The hardened profile records the resets of the first recovery, so that no invariant breaks. Each
# crash forgets only what the join had finished since the last flush.
expect:
  state: FINISHED
  outcome: finished
  lost-work.recovery-disabled: {equals: 0 s}
  finished-forgotten: {between: [1, 25]}
