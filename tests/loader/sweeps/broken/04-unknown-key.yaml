version: 1
name: s
scenario: ../job.yaml
replication: 3
axis: []
