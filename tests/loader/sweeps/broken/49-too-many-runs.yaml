version: 1
name: s
scenario: ../job.yaml
axes:
  - {path: cluster.deploy, range: {from: 1 ms, to: 20 ms, step: 1 ms}}
replications: 1000000
