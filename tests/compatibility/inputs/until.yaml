# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: until
scenario: job.yaml
axes:
  - {path: config.execution.batch.job-recovery.snapshot.min-pause, values: [0 s, 3 min]}
replications:
  until: {metric: lost-work, half-width: 20%, confidence: 95%}
  at-least: 10
  at-most: 20
random-numbers: independent
