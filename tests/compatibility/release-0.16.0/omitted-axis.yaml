# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: omitted-axis
scenario: orders.yaml
failure: crash
replications: 20
axes:
  - {path: min-pause, values: [10 s, 2 min]}
  - {path: flush-interval, values: [100 ms, 500 ms]}
