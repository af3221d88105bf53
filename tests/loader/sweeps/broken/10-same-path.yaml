version: 1
name: s
scenario: ../job.yaml
axes:
  - {path: cluster.workers, values: [1, 2]}
  - {path: cluster.workers, values: [3, 4], name: other}
