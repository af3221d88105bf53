# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: open-issue
scenario: open-issue-job.yaml
failure: crash
replications: 20
axes:
  - {path: min-pause, values: [10 s, 2 min]}
