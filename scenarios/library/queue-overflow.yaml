# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: queue-overflow
about: Does logging resume after its queue has overflowed?
engine: {payload: 8 kb, queue-limit: 512 kb}
faults:
  - {name: stall, at: 30 s, freeze: storage, for: 3 min}
  - {name: crash, when: {stage: join, finished: 50%}, kill: jobmanager}
expect:
  state: FINISHED
  outcome: finished
  protection-unprotected: {at-least: 1 min}
  lost-work.recording-stopped: {equals: 0 s}
