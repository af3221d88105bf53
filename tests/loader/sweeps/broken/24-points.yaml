version: 1
name: s
scenario: ../job.yaml
axes:
  - {path: cluster.workers, values: [2, 3]}
  - {path: cluster.slots, values: [4, 5]}
points:
  - {workers: 7, slots: 8}
  - {workers: 7}
  - {workers: 9, slot: 8, slots: 1}
  - 5
