# SPDX-License-Identifier: GPL-3.0-or-later
#
# four-slots.yaml with the options that `recoup advise` recommends on Kubernetes.
version: 1
name: four-slots-advised
profile: flink-1.20
preset: kubernetes
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.adaptive.auto-parallelism.min-parallelism: 8
  execution.batch.adaptive.auto-parallelism.max-parallelism: 8
  high-availability.kubernetes.leader-election.lease-duration: 75 s
  cluster.registration.initial-timeout: 10 s
  taskmanager.registration.timeout: 1 d
  resourcemanager.taskmanager-registration.timeout: 5 min
  job-event.store.write-buffer.flush-interval: 100 ms
  env.java.opts.jobmanager: -Xrs
  restart-strategy.type: exponential-delay
  restart-strategy.exponential-delay.attempts-before-reset-backoff: 10
cluster: {workers: 2, slots: 4, worker-id: 8, restart: 5 s}
master: {standby: false, restart: 5 s}
storage: posix
job:
  stages:
    - {name: src, parallelism: 8, duration: 2 s, output: 256 kb, source: {assignment: fixed,
       batch-snapshot: true}}
    - {name: mid, parallelism: 8, duration: 4 s, output: 256 kb, inputs: [{from: src}]}
    - {name: last, parallelism: auto, duration: 6 s, inputs: [{from: mid}]}
