# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: validation-sn
about: With a snapshot pause P, l P (l P / 2 + 1) / (l P + 1) events follow the last snapshot.
scenario: jobs/sn.yaml
axes:
  - {path: config.execution.batch.job-recovery.snapshot.min-pause, values: [20 s, 60 s, 180 s, 500 s]}
replications: 400
