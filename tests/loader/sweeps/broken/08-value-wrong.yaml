version: 1
name: s
scenario: ../job.yaml
axes:
  - path: cluster.workers
    values:
      - 2
      - many
      - 0
  - {path: cluster.deploy, values: [1 s, 2]}
