# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: min-pause-flush-storage-q72
about: How often should query 72 snapshot its sources and flush its events, on HDFS and on S3?
scenario: jobs/q72.yaml
axes:
  - path: config.execution.batch.job-recovery.snapshot.min-pause
    values: [0 s, 1 s, 5 s, 30 s, 3 min]
  - {path: config.job-event.store.write-buffer.flush-interval, values: [100 ms, 1 s, 10 s, 1 min]}
  - {path: storage, values: [hdfs, s3], name: store}
replications: 40
