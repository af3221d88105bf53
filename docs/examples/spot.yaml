# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: spot
base: orders.yaml
history-start: random
faults:
  - {name: reclaimed, at: {trace: spot.csv, column: time}, terminate: taskmanager}
