# SPDX-License-Identifier: GPL-3.0-or-later
#
# Each master and worker a process of its own, ZooKeeper with its usual tick of 2 s, and what a user
# knows before the crash: everything else is Recoup's default.
version: 1
name: zookeeper
profile: flink-1.20
preset: standalone-zookeeper
config:
  execution.batch.job-recovery.enabled: true
  high-availability.type: zookeeper
  high-availability.storageDir: file:///flink/ha
storage: posix  # one host
cluster: {workers: 2, slots: 2, worker-id: 3}  # they are called tm1, tm2
master: {standby: true, restart: never}
