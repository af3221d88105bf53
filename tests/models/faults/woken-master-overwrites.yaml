# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: woken-master-overwrites
about: A JobManager wakes up and overwrites a file that its successor has written.
profile: flink-1.20
preset: kubernetes-standby
config:
  execution.batch.job-recovery.enabled: true
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 1000
job:
  stages:
    - {name: short, parallelism: 1, duration: 8 s}
    - {name: long, parallelism: 1, duration: 20 min}
cluster: {workers: 1, slots: 2}
faults:
  - {when: {stage: short, finished: 100%}, freeze: master, for: 3 min}
  - {at: 10 min, kill: master}
expect:
  findings: [S1, S5, S12]
  allow: [known-issues]
