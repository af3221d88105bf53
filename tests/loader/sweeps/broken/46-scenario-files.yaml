version: 1
name: s
axes:
  - path: scenario
    values: [../job.yaml, ../nowhere.yaml, {a: b}]
    with: [{path: cluster.workers, values: [1, 2, 3]}]
