# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: filesink
scenario: filesink-job.yaml
failure: crash
replications: 40
axes:
  - {path: min-pause, values: [10 s, 1 min, 3 min]}
