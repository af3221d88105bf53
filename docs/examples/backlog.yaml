# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: backlog
scenario: orders.yaml
failure: crash
axes:
  - {path: storage.bandwidth, values: [20 kb/s, 100 mb/s]}
  - {path: min-pause, values: [1 s, 3 s, 10 s, 30 s, 1 min, 3 min]}
replications: 80
