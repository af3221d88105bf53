version: 1
name: single-points
scenario: job.yaml
axes:
  - {path: cluster.workers}
  - {path: storage, name: store}
points:
  - {workers: 2, store: s3}
  - {workers: 3, store: hdfs}
  - {workers: 2, store: {label: fast, value: ideal}}
  - {workers: 3, store: fast}
