version: 1
name: near-samples
scenario: job.yaml
sobol:
  points: 4
  axes:
    - {path: config.job-event.store.write-buffer.flush-interval, from: 1000 s, to: 1001 s}
