# SPDX-License-Identifier: GPL-3.0-or-later
# Written by recoup import from an archive of Flink's history server.
# Recorded: 8.9 s. Simulated without faults: 8.52 s.
version: 1
name: districts
about: What does this recorded job lose with its JobManager?
profile: flink-1.20
config:  # from the archive
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.previous-worker.recovery.timeout: 6 s
  heartbeat.interval: 1 s
  heartbeat.timeout: 15 s
  high-availability.type: zookeeper
  high-availability.storageDir: file:///redacted
  high-availability.zookeeper.client.session-timeout: 4 s
  high-availability.kubernetes.leader-election.lease-duration: 4 s
  high-availability.kubernetes.leader-election.renew-deadline: 4 s
  high-availability.kubernetes.leader-election.retry-period: 1 s
  execution.batch.adaptive.auto-parallelism.max-parallelism: 6
  execution.batch.adaptive.auto-parallelism.avg-data-volume-per-task: 256 b
cluster:
  workers: 2
  slots: 2
  deploy: 0 s  # the recorded times contain it
job:
  publish: 7 ms
  stages:
    - name: source
      parallelism: auto  # assumed: Flink decided the parallelism at run time
      recorded-parallelism: 6
      source:
        connector: filesystem  # assumed: a file source, which can snapshot its splits; matters little
        splits: 8
        split-state: 104 b
        assignment: fixed
      duration: {values: [484 ms, 455 ms, 477 ms, 476 ms, 53 ms, 49 ms]}
      variation: 3%
      output: {values: [[4, 1982 b], [2, 22 b]]}
    - name: source-2
      parallelism: auto  # assumed as in line 28
      recorded-parallelism: 6
      source:
        connector: filesystem  # assumed as in line 31
        splits: 8
        split-state: 104 b
        assignment: fixed
      inputs:
        - {from: source, exchange: all-to-all}
      duration: {values: [3578 ms, 5250 ms, 4543 ms, 5432 ms, 80 ms, 70 ms]}
      variation: 3%
      output: {values: [[4, 1509 b], [2, 156 b]]}
    - name: hash-aggregate
      parallelism: auto  # assumed as in line 28
      recorded-parallelism: 6
      inputs:
        - {from: source-2, exchange: all-to-all}
      duration: {values: [1922 ms, 966 ms, 662 ms, 1602 ms, 494 ms, 1547 ms]}
      variation: 3%
      output: 0 b
faults:
  - {at: 70%, kill: jobmanager}  # terminate: jobmanager is a drain or an upgrade
