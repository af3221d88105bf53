version: 1
name: s
scenario: ../job.yaml
axes:
  - path: faults
    values:
      - []
      - [{at: 1 s, kill: master}, {at: 100 s, kill: worker, target: random}, {at: 2 h, kill: master}]
