# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: throttled-when-recovery-fails
about: The throttle ends when the log is given up.
config: {
  execution.batch.job-recovery.enabled: true,
  restart-strategy.type: fixed-delay}
profile: hardened
preset: kubernetes-standby
cluster: {workers: 4, slots: 1}
storage: {profile: gcs}
job: {stages: [
  {name: s0, duration: 75 s, parallelism: 13}]}
faults: [
  {at: 51%, fail: ENOSPC},
  {when: {stage: s0, finished: 50%}, power-loss: master}]
stop-at: 2 d
engine: {queue-limit: 200 b, obeys-throttle: true, accept-timeout: 1 s}
