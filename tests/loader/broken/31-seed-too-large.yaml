version: 1
name: broken
job:
  stages:
    - {name: scan, parallelism: 4, duration: 10 s, source: {batch-snapshot: true}}
    - {name: join, parallelism: 2, duration: 5 s, inputs: [{from: scan}]}
cluster: {workers: 2, slots: 4}
seed: 9223372036854775808
