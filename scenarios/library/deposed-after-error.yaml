# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: deposed-after-error
about: Does a deposed JobManager stop instead of resuming its log?
ha: {detect: 1 s}
faults:
  - {name: errors, at: 40 s, fail: EIO, on: store.append, for: 15 s}
  - {name: cut, at: 46 s, partition: jobmanager, for: 2 min}
expect:
  state: FINISHED
  outcome: finished
