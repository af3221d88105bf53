# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: withheld
scenario: withheld-job.yaml
failure: crash
replications: 20
axes:
  - {path: min-pause, values: [1 min, 10 min]}
