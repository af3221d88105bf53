version: 1
name: broken
job:
  stages:
    - {name: scan, parallelism: 4, duration: [30 s, 90 s], source: {batch-snapshot: true}}
    - {name: join, parallelism: 2, duration: {min: 30 s, max: 90 s}, inputs: [{from: scan}]}
    - {name: sort, parallelism: 2, duration: {from: 30 s, to: 90 s}, inputs: [{from: join}]}
cluster: {workers: 2, slots: 4}
