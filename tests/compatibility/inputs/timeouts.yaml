# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: timeouts
scenario: job.yaml
axes:
  - {path: config.execution.batch.job-recovery.previous-worker.recovery.timeout, name: wait,
     values: [1 ms, 30 s]}
replications: 8
measure: [delay]
