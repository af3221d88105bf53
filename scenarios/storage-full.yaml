# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: storage-full
about: What does a crash cost long after the disk was full for a moment?
storage: posix
faults:
  - {name: disk, at: 10 s, fail: ENOSPC, for: 25 s}
  - {name: crash, when: {stage: join, finished: 50%}, kill: jobmanager}
# The first failed write stops event logging for good, so the scan stage runs again.
expect:
  outcome: finished
  lost-work.recording-stopped: {at-least: 2 min}
