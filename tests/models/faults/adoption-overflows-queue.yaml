# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: adoption-overflows-queue
about: The finishes of an adoption exceed the queue, and justify the checkpoint that follows.
config: {
  execution.batch.job-recovery.enabled: true,
  execution.batch.job-recovery.previous-worker.recovery.timeout: 0 s}
profile: hardened
cluster: {workers: 3, slots: 2, reconnect: {uniform: {from: 0 s, to: 60 s}}}
storage: {profile: gcs, append: 2 s, flush: 2 s, read: 2 s}
job: {stages: [
  {name: s0, duration: {uniform: {from: 10 s, to: 90 s}}, parallelism: 5},
  {name: s1, duration: 60 s, parallelism: 12},
  {name: s2, duration: 75 s, parallelism: 1, inputs: [{from: s1}]}]}
faults: [
  {at: 275.3 s, kill: master}]
stop-at: 2 d
engine: {audit: true, payload: 2100 b, record-limit: 32 kb, timer-delay: 300 ms, queue-limit: 200 b}
