version: 1
name: broken
job:
  stages:
    - {name: scan, parallelism: 4, duration: 10 s, source: {batch-snapshot: true}}
    - {name: join, parallelism: 2, duration: 5 s, inputs: [{from: scan}]}
cluster: {workers: 2, slots: 4}
expect: {lost-work: {at-mots: 1 s}, makespan: {at-most: 5}, failovers: 3, outage: {between: [5 s, 1 s]}}
