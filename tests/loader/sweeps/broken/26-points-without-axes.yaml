version: 1
name: s
scenario: ../job.yaml
points:
  - {workers: 7}
