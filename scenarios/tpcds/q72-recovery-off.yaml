# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: q72-base.yaml
name: q72-recovery-off
about: What does a JobManager crash half-way through TPC-DS query 72 cost without recovery?
faults:
  - {at: 50%, kill: jobmanager}
# The three big scans had finished: about 44 min of slot time.
expect:
  state: FINISHED
  lost-work.recovery-disabled: {at-least: 35 min}
