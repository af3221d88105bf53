# SPDX-License-Identifier: GPL-3.0-or-later
# Written by recoup import from an archive of Flink's history server.
# Recorded: 12.2 s. Simulated without faults: 11.6 s.
version: 1
name: meters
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
      parallelism: 6
      source:
        connector: input-format  # assumed: an InputFormat source
      duration: {values: [3057 ms, 3443 ms, 3747 ms, 3723 ms, 61 ms, 57 ms]}
      variation: 3%
      output: {values: [2848 b, 3288 b, 3388 b, 3368 b, [2, 208 b]]}
    - name: stage
      parallelism: 3
      inputs:
        - {from: source, exchange: all-to-all}
      duration: {values: [1258 ms, 1342 ms, 1247 ms]}
      variation: 3%
      output: {values: [2163 b, 2167 b, 2168 b]}
    - name: stage-2
      parallelism: 5
      inputs:
        - {from: source, exchange: all-to-all}
      duration: {values: [1282 ms, 1188 ms, 1209 ms, 1066 ms, 1101 ms]}
      variation: 3%
      output: 1362 b
    - name: reduce
      parallelism: auto  # assumed: Flink decided the parallelism at run time
      recorded-parallelism: 6
      inputs:
        - {from: stage, exchange: all-to-all}
        - {from: stage-2, exchange: all-to-all}
      duration: {values: [3206 ms, 2376 ms, 2586 ms, 2473 ms, 1855 ms, 2920 ms]}
      variation: 3%
      output: 551 b
    - name: sink
      parallelism: auto  # assumed as in line 49
      recorded-parallelism: 6
      forward: true
      commits: true
      inputs:
        - {from: reduce, exchange: pointwise}
      duration: {values: [23 ms, 46 ms, 29 ms, 31 ms, 35 ms, 55 ms]}
      variation: 3%
      output: 0 b
faults:
  - {at: 70%, kill: jobmanager}  # terminate: jobmanager is a drain or an upgrade
