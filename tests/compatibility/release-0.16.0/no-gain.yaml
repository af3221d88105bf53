# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: no-gain
scenario: orders.yaml
failure: crash
replications: 20
axes:
  - {path: min-pause, values: [179 s, 181 s]}
