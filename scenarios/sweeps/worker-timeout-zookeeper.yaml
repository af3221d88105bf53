# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: worker-timeout-zookeeper
about: How long should a new JobManager wait for TaskManagers with ZooKeeper?
scenario: jobs/q72.yaml
axes:
  - path: config.execution.batch.job-recovery.previous-worker.recovery.timeout
    name: timeout
    values: [1 s, 5 s, 15 s, 30 s, 1 min, 3 min]
  - path: cluster.reconnect
    name: workers
    values:
      - {label: at-once, value: 200 ms}
      - {label: spread, value: {uniform: {from: 0 s, to: 20 s}}}
      - label: stragglers
        value: {mixture: [[0.9, 500 ms], [0.1, {uniform: {from: 10 s, to: 90 s}}]]}
replications: 40
