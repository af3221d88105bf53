version: 1
name: beside
scenario: job.yaml
axes:
  - {path: cluster.workers, values: [2, 3]}
  - {path: cluster.restart, values: [60 s, 30 s]}
points:
  - {workers: 9, restart: 1 min}
  - {workers: 9, restart: 5 min}
