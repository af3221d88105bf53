# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: buffer-size
about: When does the size of the write buffer matter, in a job of many short tasks?
scenario: jobs/short-tasks.yaml
axes:
  - path: config.job-event.store.write-buffer.size
    name: buffer
    values: [256 b, 4 kb, 64 kb, 1 mb]
  - {path: config.job-event.store.write-buffer.flush-interval, values: [100 ms, 1 s, 10 s, 1 min]}
replications: 20
