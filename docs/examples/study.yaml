# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: study
scenario: daily.yaml
failure: crash
axes:
  - {path: cluster.workers, values: [15, 50, 150]}
  - {path: min-pause, values: [2 s, 10 s, 30 s, 1 min, 3 min]}
replications: 80
