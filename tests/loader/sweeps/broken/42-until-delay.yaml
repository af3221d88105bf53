version: 1
name: s
scenario: ../job.yaml
replications: {until: {metric: delay, half-width: 0 s}, batch: 5}
