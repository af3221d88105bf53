# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: profiles
scenario: job.yaml
axes:
  - {path: profile, values: [flink-1.20, hardened]}
replications: 8
measure: [delay]
