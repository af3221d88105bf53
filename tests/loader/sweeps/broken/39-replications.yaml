version: 1
name: s
scenario: ../job.yaml
replications: 0
random-numbers: commn
seed: -1
limits: {virtual-time: 5, event: 3}
