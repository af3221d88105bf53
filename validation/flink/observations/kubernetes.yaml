# SPDX-License-Identifier: GPL-3.0-or-later
#
# Each master and worker a process of its own, leader election through the Kubernetes API.
version: 1
name: kubernetes
profile: flink-1.20
preset: kubernetes
config: {execution.batch.job-recovery.enabled: true}
cluster: {workers: 2, slots: 2, worker-id: 3}  # they are called tm1, tm2
master: {standby: false, restart: 5 s}
storage: posix
