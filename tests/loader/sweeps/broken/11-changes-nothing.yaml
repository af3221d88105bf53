version: 1
name: s
scenario: ../job.yaml
axes:
  - path: cluster.workers
    values: [2, 3]
  - path: cluster.restart
    values:
      - 1 min
      - 60 s
