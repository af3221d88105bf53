# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: crash-during-replay
about: Is more lost if the new JobManager crashes while it replays the log?
faults:
  - {name: first, when: {stage: join, finished: 20%}, kill: jobmanager}
  - {name: in-replay, on: store.read, nth: 1, moment: mid, kill: jobmanager}
# Replay writes nothing, so the third master finds what the second found.
expect:
  state: FINISHED
  outcome: finished
  failovers: {equals: 2}
  lost-work.recovery-failed: {equals: 0 s}
