version: 1
name: s
scenario: ../job.yaml
axes:
  - {path: cluster.workers}
  - {path: cluster.slots, values: []}
  - {path: cluster.deploy, values: 1 s}
