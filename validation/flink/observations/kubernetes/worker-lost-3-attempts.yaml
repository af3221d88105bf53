# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../four-slots.yaml
name: worker-lost-3-attempts
about: A TaskManager with four slots crashes, and fixed-delay allows 3 attempts
config:
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 3
  restart-strategy.fixed-delay.delay: 30 s
faults:
  - {at: 9 s, kill: worker, target: 1}
