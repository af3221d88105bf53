# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: validation-rc
about: The wait ends with the last of N TaskManagers or after a timeout T; N exp(-T / m) come too late.
scenario: jobs/rc.yaml
axes:
  - path: config.execution.batch.job-recovery.previous-worker.recovery.timeout
    name: timeout
    values: [20 s, 25 s, 30 s, 40 s]
replications: 300
