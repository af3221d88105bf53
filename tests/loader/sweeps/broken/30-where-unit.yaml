version: 1
name: s
scenario: ../job.yaml
axes:
  - {path: config.job-event.store.write-buffer.flush-interval, values: [1 s, 2 s]}
where: "flush-interval <= 1 kb"
