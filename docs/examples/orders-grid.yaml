# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: orders-grid
scenario: orders.yaml
failure: crash                           # at a random time in each run
replications: 40
axes:
  - {path: min-pause, values: [10 s, 1 min, 3 min]}
  - {path: flush-interval, values: [100 ms, 1 s, 2 s]}
  - {path: recovery-timeout, values: [5 s, 30 s, 2 min]}
