# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: recovery-not-accepted
about: What does a crash cost if the storage is full?
profile: hardened
config:
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 3
faults:
  - {name: full, on: store.append, nth: 6, fail: ENOSPC, count: all}
  - {name: crash, when: {stage: join, finished: 50%}, kill: jobmanager}
# The next master reads the log, marks what it holds, and may not go on before its own first records
# are durable. After 5 min its recovery fails, all of that is void, and the job starts over.
expect:
  state: FINISHED
  outcome: finished
  outage: {between: [320 s, 400 s]}
  lost-work.recovery-failed: {at-least: 15 min}
  lost-work.recording-stopped: {equals: 0 s}
