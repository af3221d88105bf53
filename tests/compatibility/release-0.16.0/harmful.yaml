# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: harmful
scenario: orders.yaml
failure: crash
replications: 20
axes:
  - {path: session-timeout, values: [10 s, 60 s]}
