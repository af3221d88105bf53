# SPDX-License-Identifier: GPL-3.0-or-later
# Written by recoup import from an archive of Flink's history server.
# Recorded: 11.9 s. Simulated without faults: 11.3 s.
version: 1
name: totals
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
  publish: 3 ms
  stages:
    - name: source
      parallelism: auto  # assumed: Flink decided the parallelism at run time
      recorded-parallelism: 6
      source:
        connector: filesystem  # assumed: a file source, which can snapshot its splits; matters little
        splits: 8
        split-state: 104 b
        assignment: fixed
      duration: {values: [4248 ms, 5766 ms, 4635 ms, 3410 ms, 42 ms, 38 ms]}
      variation: 3%
      output: {values: [3702 b, 5102 b, 4084 b, 2951 b, [2, 156 b]]}
    - name: reduce
      parallelism: auto  # assumed as in line 28
      recorded-parallelism: 6
      inputs:
        - {from: source, exchange: all-to-all}
      duration: {values: [3395 ms, 2566 ms, 2667 ms, 2556 ms, 1971 ms, 3087 ms]}
      variation: 3%
      output: 551 b
    - name: sink
      parallelism: auto  # assumed as in line 28
      recorded-parallelism: 6
      forward: true
      commits: true
      inputs:
        - {from: reduce, exchange: pointwise}
      duration: {values: [23 ms, 36 ms, 27 ms, 43 ms, 36 ms, 31 ms]}
      variation: 3%
      output: 0 b
faults:
  - {at: 70%, kill: jobmanager}  # terminate: jobmanager is a drain or an upgrade
