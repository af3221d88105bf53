# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: global-failure
about: Does a global failure stay in effect after a crash?
faults:
  - {name: global, when: {stage: filter, finished: 50%}, restart: job}
  - {name: crash, at: 4 min, kill: jobmanager}
expect:
  state: FINISHED
  outcome: finished
  tasks-rerun: {at-least: 188}
