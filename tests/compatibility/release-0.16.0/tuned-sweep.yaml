# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: tuned
about: 'Which settings balance lost work and I/O after a JobManager crash?'
scenario: tuned.yaml
failure: crash
tune: true
one-at-a-time: true
fixes: advised
axes:
  - name: min-pause
    path: config.execution.batch.job-recovery.snapshot.min-pause
    values: [0 s, 2 s, 5 s, 10 s, 20 s, 30 s, 1 min]
  - name: flush-interval
    path: config.job-event.store.write-buffer.flush-interval
    values: [100 ms, 1 s, 10 s, 1 min]
  - name: buffer-size
    path: config.job-event.store.write-buffer.size
    values: [64 kb, 1 mb, 2 mb]
  - name: recovery-timeout
    path: config.execution.batch.job-recovery.previous-worker.recovery.timeout
    values: [30 s]
replications: 10
random-numbers: stratified
seed: 1
sensitivity:
  - name: heartbeat-timeout
    replications: 10
    axes:
      - name: heartbeat-timeout
        path: config.heartbeat.timeout
        values: [20 s, 50 s, 110 s]
        with:
          - {path: config.heartbeat.interval, values: [5 s, 10 s, 10 s]}
          - {path: config.high-availability.kubernetes.leader-election.lease-duration, values: [45 s, 75 s, 135 s]}
          - {path: config.high-availability.kubernetes.leader-election.renew-deadline, values: [15 s, 45 s, 105 s]}
      - name: failure
        path: faults
        values:
          - {label: taskmanager-node-loss, value: [{at: {uniform: {from: 0%, to: 100%}}, node-loss: taskmanager}]}
          - {label: pause, value: [{at: {uniform: {from: 0%, to: 100%}}, freeze: jobmanager, for: 30 s}]}
  - name: lease-duration
    replications: 10
    axes:
      - name: lease-duration
        path: config.high-availability.kubernetes.leader-election.lease-duration
        values: [15 s, 45 s, 75 s, 135 s]
        with:
          - {path: config.heartbeat.timeout, values: [50 s, 20 s, 50 s, 110 s]}
          - {path: config.heartbeat.interval, values: [10 s, 5 s, 10 s, 10 s]}
          - {path: config.high-availability.kubernetes.leader-election.renew-deadline, values: [15 s, 15 s, 45 s, 105 s]}
      - name: failure
        path: faults
        values:
          - {label: crash, value: [{at: {uniform: {from: 0%, to: 100%}}, kill: jobmanager}]}
          - {label: pause, value: [{at: {uniform: {from: 0%, to: 100%}}, freeze: jobmanager, for: 30 s}]}
  - name: recovery-timeout
    replications: 10
    axes:
      - name: recovery-timeout
        path: config.execution.batch.job-recovery.previous-worker.recovery.timeout
        values: [1 s, 30 s, 2 min]
      - name: failure
        path: faults
        values:
          - {label: node-loss, value: [{at: {uniform: {from: 0%, to: 100%}}, node-loss: jobmanager, workers: 1}]}
          - {label: crash, value: [{at: {uniform: {from: 0%, to: 100%}}, kill: jobmanager}]}
  - name: restart-delay
    replications: 10
    axes:
      - name: restart-delay
        path: config.restart-strategy.exponential-delay.initial-backoff
        values: [1 s, 20 s]
      - name: failure
        path: faults
        values:
          - {label: taskmanager-loss, value: [{at: {uniform: {from: 0%, to: 100%}}, kill: taskmanager}]}
          - {label: pause, value: [{at: {uniform: {from: 0%, to: 100%}}, freeze: jobmanager, for: 30 s}]}
