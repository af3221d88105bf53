# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: options
scenario: tiny.yaml
axes:
  - {path: config.execution.batch.job-recovery.snapshot.min-pause, name: min-pause,
     values: [0 s, 3 min]}
  - {path: config.job-event.store.write-buffer.flush-interval, name: flush,
     values: [100 ms, 500 ms, 1 s]}
replications: 20
measure: [delay]
