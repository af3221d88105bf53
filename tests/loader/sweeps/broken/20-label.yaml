version: 1
name: s
scenario: ../job.yaml
axes:
  - path: faults
    name: crash
    values:
      - {label: no crash, value: []}
      - {lable: early, value: [{at: 1 s, kill: master}]}
      - {label: late}
