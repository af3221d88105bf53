version: 1
name: s
scenario: ../job.yaml
axes:
  - {path: cluster.deploy, range: {from: 1 ms, to: 1000 ms, step: 1 ms}}
  - {path: master.start, range: {from: 1 ms, to: 1000 ms, step: 1 ms}}
