version: 1
name: s
scenario: ../job.yaml
axes:
  - path: cluster.workers
    values: [2, 3]
    range: {from: 1, to: 5, step: 1}
