version: 1
name: s
scenario: ../invalid.yaml
axes:
  - {path: cluster.workers, values: [2, 3]}
