version: 1
name: broken
scenario: ../job.yaml
axes:
  - path: job.stages.scan.duration
    values:
      - {label: monday, value: {trace: broken/a.csv, column: run_ms}}
      - {label: tuesday, value: {trace: broken/b.csv, column: run_ms}}
