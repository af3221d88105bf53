version: 2
name: a b
scenario: ../job.yaml
