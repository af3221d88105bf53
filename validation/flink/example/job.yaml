# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: orders
profile: flink-1.20
job:
  fixed-parallelism: true
  stages:
  - name: customers
    parallelism: 32
    duration:
      trace: customers.csv
      column: run_ms
    variation: 2%
    source:
      connector: filesystem
      splits: 500
      split-state: 300 b
      assignment: pull
  - name: orders
    parallelism: 32
    duration:
      trace: orders.csv
      column: run_ms
    variation: 2%
    source:
      connector: filesystem
      splits: 2000
      split-state: 300 b
      assignment: pull
  - name: join
    parallelism: 160
    duration:
      trace: join.csv
      column: run_ms
    variation: 2%
    inputs:
    - from: customers
    - from: orders
config:
  execution.batch.job-recovery.enabled: 'true'
  execution.batch.job-recovery.snapshot.min-pause: 180000 ms
  job-event.store.write-buffer.flush-interval: 1000 ms
  job-event.store.write-buffer.size: 1 mb
  restart-strategy.type: exponential-delay
  cluster.registration.initial-timeout: 10 s
  taskmanager.registration.timeout: 1 d
  heartbeat.timeout: 120 s
  pekko.ask.timeout: 60 s
cluster:
  workers: 1
  slots: 32
  deploy: 250 ms
  reconnect: 50 ms
master:
  standby: true
  start: 200 ms
ha:
  detect: 30000 ms
storage:
  profile: hdfs
  bandwidth: 102400 kb/s
  create: 20 ms
  flush: 20 ms
  close: 20 ms
  read: 20 ms
