version: 1
name: s
scenario: ../job.yaml
axes:
  - {path: cluster.workers, values: [2, 3]}
  - {path: cluster.slots}
points:
  - {workers: 7, slots: 4}
