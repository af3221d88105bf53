version: 1
name: s
scenario: ../job.yaml
axes:
  - path: faults
    values:
      - label: none
        value: []
      - label: wrong
        value:
          - {at: 11 s, kil: master}
