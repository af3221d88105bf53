# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: pause-and-flush
about: Which snapshot pause and flush interval suit a long stage?
scenario: jobs/long-stage.yaml
axes:
  - path: config.execution.batch.job-recovery.snapshot.min-pause
    values: [0 s, 30 s, 1 min, 3 min]
  - path: config.job-event.store.write-buffer.flush-interval
    values: [1 s, 10 s, 1 min]
replications: 100
