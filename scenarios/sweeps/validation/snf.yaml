# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: validation-snf
about: Only subtasks up to the last durable snapshot are recovered, so SN + l D / 2 are lost.
scenario: jobs/sn.yaml
axes:
  - {path: config.execution.batch.job-recovery.snapshot.min-pause, values: [180 s, 500 s]}
  - {path: config.job-event.store.write-buffer.flush-interval, values: [10 s, 50 s, 100 s]}
replications: 400
