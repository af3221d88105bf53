version: 1
name: broken
job:
  stages:
    - {name: scan, parallelism: 4, duration: 10 s, source: {batch-snapshot: true}}
    - {name: join, parallelism: 2, duration: 5 s, inputs: [{from: scan}]}
cluster: {workers: 2, slots: 4}
faults:
  - {at: 1 s, kill: master, nth: 2, moment: mid}
  - {at: 1 s, kill: master, target: 1, grace: 1 s}
  - {at: 1 s, fail: EIO}
  - {on: store.append, fail: EIO, count: 0, moment: mid}
  - {on: store.append, kill: worker, target: 2}
  - {at: 1 s, kill: master, for: 3 s}
  - {at: 1 s, partition: worker}
