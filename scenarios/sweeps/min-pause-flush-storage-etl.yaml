# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: min-pause-flush-storage-etl
about: How often should an ETL job of hours snapshot its sources and flush, on HDFS and on S3?
scenario: jobs/etl.yaml
axes:
  - path: config.execution.batch.job-recovery.snapshot.min-pause
    values: [1 min, 3 min, 10 min, 30 min]
  - {path: config.job-event.store.write-buffer.flush-interval, values: [1 s, 10 s, 1 min, 10 min]}
  - {path: storage, values: [hdfs, s3], name: store}
replications: 20
