# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: slow-snapshots
about: What does a crash cost if snapshots can take longer than their timeout?
seed: 3   # the last snapshot before the crash is late
engine: {snapshot-time: {mixture: [[0.6, 2 s], [0.4, 40 s]]}}
faults:
  - {name: crash, when: {stage: scan, finished: 90%}, kill: jobmanager}
expect:
  state: FINISHED
  outcome: finished
