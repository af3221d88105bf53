# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: write-error
about: What is lost when one write of the event log had failed before the crash?
faults:
  - {name: disk, on: store.append, nth: 1, fail: EIO}
  - {name: crash, when: {stage: join, finished: 20%}, kill: jobmanager}
# Flink stops recording at the first error and says so in one line of its log: everything that
# finished later runs again, and the outputs that it had stay on their workers until the job ends.
expect:
  state: FINISHED
  lost-work.recording-stopped: {at-least: 2 min}
  findings: [S11, W4]
