# SPDX-License-Identifier: GPL-3.0-or-later
# Flink knows no merge keys, but lets the last one of a nested and a dotted key count.
x: &x {timeout: 20 s}
heartbeat:
  <<: *x
  interval: 5 s
heartbeat.interval: 6 s
