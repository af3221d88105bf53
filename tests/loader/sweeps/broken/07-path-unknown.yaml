version: 1
name: s
scenario: ../job.yaml
axes:
  - {path: config.job-event.store.write-buffer.flush-intervall, values: [1 s, 2 s]}
  - {path: cluster.worker, values: [1, 2]}
  - {path: job.stages.scann.parallelism, values: [1, 2]}
