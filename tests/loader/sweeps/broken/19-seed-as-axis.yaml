version: 1
name: s
scenario: ../job.yaml
axes:
  - {path: seed, values: [1, 2]}
  - {path: base, values: [a.yaml]}
  - {path: config, values: [{a: b}]}
  - {path: config.fs.s3.secret-key, values: [hunter2, hunter3]}
  - {path: cluster..workers, values: [1]}
