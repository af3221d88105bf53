version: 1
name: broken
job:
  stages:
    - {name: scan, parallelism: 4, duration: 10 s, source: {batch-snapshot: true}}
    - {name: join, parallelism: 2, duration: 5 s, inputs: [{from: scan}]}
cluster: {workers: 2, slots: 4}
profile: hardened
config:
  heartbeat.interval: 0.5 s
  heartbeat.timeout: [1, 2]
  job-event.store.write-buffer.size: 1 xb
  execution.batch.job-recovery.enabled: yes
  job-event.store.write-buffer.flush-interval: 0
