version: 1
name: s
scenario: ../job.yaml
axes:
  - {path: cluster.deploy, values: [1 s, 2 s]}
  - path: cluster
    values:
      - {label: small, value: {workers: 2, slots: 4}}
      - {label: large, value: {workers: 3, slots: 4}}
