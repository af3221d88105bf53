# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: throttle
about: Does throttling keep the job protected while the storage is frozen?
engine: {payload: 8 kb, queue-limit: 512 kb, obeys-throttle: true}
faults:
  - {name: stall, at: 30 s, freeze: storage, for: 3 min}
expect:
  state: FINISHED
  outcome: finished
  protection-unprotected: {at-most: 10 s}
  delay: {at-least: 1 min}
