version: 1
name: pause-20s
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.snapshot.min-pause: 20 s
job:
  stages:
    - {name: scan, parallelism: 8, duration: 1 min}
cluster: {workers: 2, slots: 2}
