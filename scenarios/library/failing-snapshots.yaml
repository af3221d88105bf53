# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: failing-snapshots
about: Does logging continue after a failed snapshot?
engine: {snapshot-time: 1 s, snapshot-failures: 30%}
faults:
  - {name: crash, when: {stage: filter, finished: 80%}, kill: jobmanager}
expect:
  state: FINISHED
  outcome: finished
  lost-work.recording-stopped: {equals: 0 s}
