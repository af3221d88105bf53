version: 1
name: s
scenario: ../job.yaml
axes:
  - {path: cluster.workers, values: [2, 3]}
points:
  - {workers: 7}
where: workers < 5
