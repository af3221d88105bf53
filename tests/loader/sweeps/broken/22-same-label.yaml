version: 1
name: s
scenario: ../job.yaml
axes:
  - path: faults
    values:
      - {label: late, value: [{at: 11 s, kill: master}]}
      - {label: late, value: [{at: 12 s, kill: master}]}
