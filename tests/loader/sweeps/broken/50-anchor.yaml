version: 1
name: s
scenario: &x ../job.yaml
