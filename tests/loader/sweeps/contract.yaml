version: 1
name: min-pause-against-flush
about: One sentence: the example of the reference.
scenario: job.yaml
axes:
  - {path: config.execution.batch.job-recovery.snapshot.min-pause, values: [0 s, 30 s, 1 min, 3 min, 10 min]}
  - {path: config.job-event.store.write-buffer.flush-interval, log: {from: 100 ms, to: 60 s, points: 7}}
  - {path: storage, values: [hdfs, s3], name: store}
where: flush-interval <= min-pause or min-pause == 0 s      # an axis is named by its last key
replications: 200
random-numbers: common
