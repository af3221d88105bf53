version: 1
name: s
scenario: ../job.yaml
axes:
  - {path: faults, values: [{label: none, value: []}, {label: late, value: [{at: 1 s, kill: worker, target: 5}]}]}
  - {path: cluster.workers, values: [2, 8]}
