version: 1
name: s
scenario: ../job.yaml
axes:
  - {path: job.stages.scan.parallelism, name: parallelism, values: [1, 2]}
  - {path: job.stages.join.parallelism, values: [1, 2]}
