version: 1
name: s
scenario: ../job.yaml
axes:
  - {path: cluster.deploy, log: {from: 0 s, to: 5 s, points: 3}}
  - {path: cluster.workers, log: {from: 1, to: 4, points: 9}}
  - {path: master.start, log: {from: 1 s, to: 4 s, points: 1}}
