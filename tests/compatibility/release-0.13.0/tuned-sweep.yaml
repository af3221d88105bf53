# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: "tuned"
about: "Which settings balance lost work and I/O after a JobManager crash?"
scenario: tuned.yaml
failure: crash
tune: true
one-at-a-time: true
fixes:
  config.high-availability.kubernetes.leader-election.lease-duration: 75 s
  config.cluster.registration.initial-timeout: 10 s
  config.taskmanager.registration.timeout: 1 d
  config.resourcemanager.taskmanager-registration.timeout: 5 min
  config.restart-strategy.type: exponential-delay
  config.restart-strategy.exponential-delay.attempts-before-reset-backoff: 30
  config.env.java.opts.jobmanager: -Xrs
  config.high-availability.kubernetes.leader-election.renew-deadline: 45 s
reasons:
  - rule: K8S-RACE
    cost: "Each failover takes about 1 min longer."
    options:
      - {key: high-availability.kubernetes.leader-election.lease-duration, for: jobmanager}
  - rule: REG-TWICE
    cost: "A lost registration is retried after 10 s."
    options:
      - {key: cluster.registration.initial-timeout, for: taskmanager}
  - rule: WORKER-TIMER
    cost: "Unused partitions and TaskManagers can stay for 1 d."
    options:
      - {key: taskmanager.registration.timeout, for: taskmanager}
      - {key: resourcemanager.taskmanager-registration.timeout, for: jobmanager}
  - rule: NO-RESTART
    cost: "Sinks must tolerate retries. A job with a permanent error fails later."
    options:
      - {key: restart-strategy.type, for: jobmanager}
      - {key: restart-strategy.exponential-delay.attempts-before-reset-backoff, for: jobmanager}
  - rule: STOP
    cost: "No shutdown hooks, and kill -3 ends the JVM. A container takes its whole grace period to stop. Keep any JVM options that you set elsewhere. -Xrs was tested only with this configuration's snapshot pause."
    options:
      - {key: env.java.opts.jobmanager, for: jobmanager}
  - rule: TIMEOUTS
    cost: "A hung process is replaced later."
    options:
      - {key: high-availability.kubernetes.leader-election.renew-deadline, for: jobmanager}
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
    axes:
      - name: heartbeat-timeout
        path: config.heartbeat.timeout
        values: [20 s, 50 s, 70 s]
        with:
          - {path: config.heartbeat.interval, values: [5 s, 10 s, 10 s]}
          - {path: config.high-availability.kubernetes.leader-election.lease-duration, values: [45 s, 75 s, 95 s]}
          - {path: config.high-availability.kubernetes.leader-election.renew-deadline, values: [15 s, 45 s, 65 s]}
      - name: failure
        path: faults
        values:
          - {label: taskmanager-node-loss, value: [{at: {uniform: {from: 0%, to: 100%}}, node-loss: taskmanager}]}
          - {label: pause, value: [{at: {uniform: {from: 0%, to: 100%}}, freeze: jobmanager, for: 30 s}]}
    reasons:
      - "it can already expire in a JobManager pause shorter than 30 s (--longest-pause)"
      - ""
      - "shorter timeouts already help after a JobManager pause"
  - name: lease-duration
    axes:
      - name: lease-duration
        path: config.high-availability.kubernetes.leader-election.lease-duration
        values: [15 s, 75 s, 95 s]
        with:
          - {path: config.heartbeat.timeout, values: [50 s, 50 s, 70 s]}
          - {path: config.high-availability.kubernetes.leader-election.renew-deadline, values: [15 s, 45 s, 65 s]}
      - name: failure
        path: faults
        values:
          - {label: crash, value: [{at: {uniform: {from: 0%, to: 100%}}, kill: jobmanager}]}
          - {label: pause, value: [{at: {uniform: {from: 0%, to: 100%}}, freeze: jobmanager, for: 30 s}]}
    reasons:
      - "a JobManager crash can fail the job (K8S-RACE)"
      - ""
      - "shorter timeouts already help after a JobManager pause"
  - name: recovery-timeout
    axes:
      - name: recovery-timeout
        path: config.execution.batch.job-recovery.previous-worker.recovery.timeout
        values: [1 s, 30 s, 2 min]
      - name: failure
        path: faults
        values:
          - {label: node-loss, value: [{at: {uniform: {from: 0%, to: 100%}}, node-loss: jobmanager, workers: 1}]}
          - {label: crash, value: [{at: {uniform: {from: 0%, to: 100%}}, kill: jobmanager}]}
    reasons:
      - "it can already expire in a JobManager pause shorter than 30 s (--longest-pause)"
      - ""
      - "it does not clearly help after a node loss"
  - name: restart-delay
    axes:
      - name: restart-delay
        path: config.restart-strategy.exponential-delay.initial-backoff
        values: [1 s, 20 s]
      - name: failure
        path: faults
        values:
          - {label: taskmanager-loss, value: [{at: {uniform: {from: 0%, to: 100%}}, kill: taskmanager}]}
          - {label: pause, value: [{at: {uniform: {from: 0%, to: 100%}}, freeze: jobmanager, for: 30 s}]}
    reasons:
      - ""
      - "it does not clearly shorten the delay after a TaskManager loss"
