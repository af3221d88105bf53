# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: lease-runs-out
about: A leader crashes at a random point of its lease. How long does the election take?
profile: flink-1.20
preset: kubernetes-standby
config:
  execution.batch.job-recovery.enabled: true
  high-availability.kubernetes.leader-election.renew-deadline: 5 s
job:
  stages:
    - {name: work, parallelism: 1, duration: 400 s}
cluster: {workers: 1, slots: 1, deploy: 0 s}
network: {latency: 0 s}
storage: ideal
faults:
  - {at: {uniform: {from: 100 s, to: 200 s}}, kill: jobmanager}
