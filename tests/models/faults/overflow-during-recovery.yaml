# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: overflow-during-recovery
about: A recovery fails because its records overflow the queue.
config: {
  execution.batch.job-recovery.enabled: true}
profile: hardened
cluster: {workers: 2, slots: 1}
master: {replace: 30 s}
storage: {profile: gcs}
job: {stages: [
  {name: s0, duration: {uniform: {from: 0 s, to: 400 s}}, parallelism: 4, coordinator: {}},
  {name: s1, duration: 0 s, parallelism: 1}]}
faults: [
  {at: 58.6 s, kill: master},
  {when: {stage: s1, finished: 50%}, drain: master},
  {at: 109.4 s, power-loss: master},
  {at: 120.4 s, kill: master},
  {at: {uniform: {from: 0%, to: 100%}}, drain: master}]
seed: 3
stop-at: 2 d
engine: {queue-limit: 200 b, accept-timeout: 1 s}
expect: {state: FAILED}
