version: 1
name: s
scenario: ../job.yaml
axes:
  - {path: cluster.workers, values: [2, 3]}
where: workers = 3
