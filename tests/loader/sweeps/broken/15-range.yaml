version: 1
name: s
scenario: ../job.yaml
axes:
  - {path: cluster.workers, range: {from: 1, to: 6, step: 2}}
  - {path: cluster.deploy, range: {from: 1 s, to: 5 mb, step: 1 s}}
  - {path: cluster.slots, range: {from: 4, to: 2, step: 1}}
  - {path: master.start, range: {from: 1 s, to: 5 s, step: 0 s}}
  - {path: network.latency, range: {from: 1 us, to: 1 s, step: 1 us}}
  - {path: master.restart, range: {from: 1 s, to: soon, step: 1 kb}}
  - {path: cluster.restart, range: {from: 1 s, too: 2 s}}
