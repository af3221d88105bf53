# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: cluster-sizes
scenario: orders.yaml
failure: crash
replications: 20
axes:
  - {path: workers, values: [2, 4]}
  - {path: min-pause, values: [10 s, 2 min]}
