version: 1
name: s
scenario: ../job.yaml
replications: {until: {metric: lost-work, half-width: 2 mb, confidence: 20%}, at-least: 10, at-most: 5}
