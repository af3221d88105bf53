version: 1
name: s
scenario: ../job.yaml
axes:
  - {path: scenario, values: [../job.yaml, ../other.yaml]}
