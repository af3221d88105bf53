# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: flush-interval
about: How much work does a shorter flush interval save, and how much I/O does it cost?
scenario: ../defaults-hardened.yaml
axes:
  - {path: config.job-event.store.write-buffer.flush-interval, values: [100 ms, 1 s, 10 s, 1 min]}
replications: 50
