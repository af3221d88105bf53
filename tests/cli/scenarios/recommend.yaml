version: 1
name: recommend
about: What does a shorter pause cost?
scenario: recommend-job.yaml
axes:
  - {path: config.execution.batch.job-recovery.snapshot.min-pause, values: [0 s, 1 min, 3 min]}
  - {path: config.job-event.store.write-buffer.flush-interval, values: [1 s, 20 s]}
replications: 20
