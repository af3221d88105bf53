version: 1
name: s
scenario: ../job.yaml
sobol:
  points: 8
  axes:
    - {path: cluster.deploy, from: 0 s, to: 5 s, log: true}
    - {path: cluster.workers, from: 5, to: 5}
    - {path: storage, from: hdfs, to: s3}
