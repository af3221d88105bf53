version: 1
name: sampled
scenario: job.yaml
axes:
  - {path: storage, values: [hdfs, s3]}
sobol:
  points: 8
  axes:
    - {path: config.job-event.store.write-buffer.flush-interval, from: 100 ms, to: 60 s, log: true}
    - {path: config.job-event.store.write-buffer.size, name: buffer, from: 0 b, to: 1 mb}
    - {path: cluster.workers, from: 2, to: 100}
