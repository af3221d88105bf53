# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: object-store-price
about: What do the requests of the event log cost on object stores, and how much work do they save?
scenario: jobs/etl.yaml
axes:
  - {path: storage, values: [s3, gcs], name: store}
  - {path: profile, values: [flink-1.20, hardened]}
  - {path: config.job-event.store.write-buffer.flush-interval, values: [1 s, 10 s, 1 min, 10 min]}
  - path: config.execution.batch.job-recovery.snapshot.min-pause
    values: [3 min, 30 min]
replications: 15
