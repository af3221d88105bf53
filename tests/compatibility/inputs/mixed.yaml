# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: mixed
scenario: job.yaml
axes:
  - {path: config.execution.batch.job-recovery.snapshot.min-pause, values: [0 s, 3 min]}
  - {path: cluster.slots, values: [2, 4]}
replications: 8
measure: [delay]
