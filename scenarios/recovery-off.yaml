# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: recovery-off
about: What does a JobManager crash half-way cost when recovery is off, as it is by default?
config: {execution.batch.job-recovery.enabled: false}
faults:
  - {at: 50%, kill: jobmanager}
# Everything that had finished runs again.
expect:
  state: FINISHED
  outcome: finished
  lost-work.recovery-disabled: {at-least: 8 min}
  finished-forgotten: {at-least: 60}
  io-event-store-bytes: {equals: 0 b}
