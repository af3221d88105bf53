# SPDX-License-Identifier: GPL-3.0-or-later
#
# What both jobs share: Flink in one process, with a local file system that imitates HDFS.
version: 1
name: cluster
config:
  execution.batch.job-recovery.enabled: true
  restart-strategy.type: exponential-delay
  cluster.registration.initial-timeout: 10 s
  taskmanager.registration.timeout: 1 d
  heartbeat.timeout: 120 s
  pekko.ask.timeout: 60 s
cluster: {workers: 1, deploy: 25 ms, reconnect: 50 ms}
master: {standby: true, start: 200 ms}
ha: {detect: 3 s}
storage: {profile: hdfs, create: 20 ms, flush: 20 ms, close: 20 ms, read: 20 ms}
