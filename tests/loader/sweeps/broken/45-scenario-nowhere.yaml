version: 1
name: s
axes:
  - {path: cluster.workers, values: [2, 3]}
