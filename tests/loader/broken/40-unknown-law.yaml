version: 1
name: broken
job:
  stages:
    - {name: scan, parallelism: 4, duration: {lognormall: {median: 1 s, sigma: 0.4}}, source: {batch-snapshot: true}}
    - {name: join, parallelism: 2, duration: 5 s, inputs: [{from: scan}]}
cluster: {workers: 2, slots: 4}
