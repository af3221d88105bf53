# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../zookeeper.yaml
name: sigterm-control
about: SIGTERM to a JobManager that runs without -Xrs
config:
  env.java.opts.jobmanager: -XX:+ExitOnOutOfMemoryError
  high-availability.zookeeper.client.session-timeout: 4 s
  cluster.registration.initial-timeout: 10 s
  execution.batch.job-recovery.previous-worker.recovery.timeout: 4 s
cluster: {worker-id: 8}
master: {standby: false, restart: 1 s}
job:
  stages:
    - {name: src, parallelism: 4, duration: 500 ms, output: 256 kb, source: {assignment: fixed,
       batch-snapshot: true}}
    - {name: last, parallelism: 4, duration: 6 s, inputs: [{from: src}]}
faults:
  - {at: 2500 ms, terminate: master, grace: 3 s}
