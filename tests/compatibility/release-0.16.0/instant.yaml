# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: instant
scenario: instant-job.yaml
replications: 20
axes:
  - {path: min-pause, values: [2 min, 3 min, 5 min]}
