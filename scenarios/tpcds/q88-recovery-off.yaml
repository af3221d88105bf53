# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: q88-base.yaml
name: q88-recovery-off
about: What does a JobManager crash half-way through TPC-DS query 88 cost without recovery?
faults:
  - {at: 50%, kill: jobmanager}
expect:
  state: FINISHED
  lost-work.recovery-disabled: {at-least: 25 min}
