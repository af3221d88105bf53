version: 1
name: s
scenario: ../job.yaml
where: 1 == 1
