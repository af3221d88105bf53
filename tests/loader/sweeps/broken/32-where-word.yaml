version: 1
name: s
scenario: ../job.yaml
axes:
  - {path: storage, values: [hdfs, s3, gcs]}
where: storage == hdf or storage < s3
