version: 1
name: broken
job:
  stages:
    - {name: scan, parallelism: 4, duration: {quantiles: [[0, 1 s], [0.5], [1, 3]]}, source: {batch-snapshot: true}}
    - {name: join, parallelism: 2, duration: 5 s, inputs: [{from: scan}]}
cluster: {workers: 2, slots: 4}
