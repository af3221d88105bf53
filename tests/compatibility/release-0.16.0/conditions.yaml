# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: conditions
scenario: tiny.yaml
set: {config.high-availability.storageDir: 's3://key:NOTREAL@bucket/ha'}
axes:
  - path: cluster.slots
    values: [1, 2, 4]
    with:
      - path: config.high-availability.storageDir
        values: ['s3://key:NOTREAL@bucket/ha', 's3://key:NOTREAL@bucket/ha', 's3://bucket/ha']
replications: 10
measure: [delay]
