version: 1
name: s
scenario: ../job.yaml
axes:
  - path: cluster.workers
    values: [2, 3, 4]
    with:
      - {path: cluster.slots, values: [4, 3]}
