# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: flush
scenario: tiny.yaml
axes:
  - {path: config.job-event.store.write-buffer.flush-interval, name: flush, values: [100 ms, 1 s]}
replications: 6
measure: [delay]
