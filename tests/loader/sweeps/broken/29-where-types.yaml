version: 1
name: s
scenario: ../job.yaml
axes:
  - {path: config.job-event.store.write-buffer.flush-interval, values: [1 s, 2 s]}
  - {path: cluster.workers, values: [2, 3]}
where: flush-interval < workers
