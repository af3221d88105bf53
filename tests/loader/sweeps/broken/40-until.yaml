version: 1
name: s
scenario: ../job.yaml
replications: {until: {metric: lost-wrk, half-width: 2%}, at-most: 100}
