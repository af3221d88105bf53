version: 1
name: broken
job:
  stages:
    - {name: scan, parallelism: 4, duration: 10 s, source: {batch-snapshot: true}}
    - {name: join, parallelism: 2, duration: 5 s, inputs: [{from: scan}]}
cluster: {workers: 2, slots: 4}
faults: [{on: store.flsh, kill: master}, {on: append, kill: master}]
