version: 1
name: other
profile: flink-1.20
config:
  execution.batch.job-recovery.enabled: true
job:
  stages:
    - {name: scan, parallelism: 6, duration: 10 s, output: 1 mb}
    - {name: join, parallelism: 2, duration: 5 s, inputs: [{from: scan}]}
cluster: {workers: 2, slots: 4}
faults:
  - {name: first, at: 12 s, kill: master}
