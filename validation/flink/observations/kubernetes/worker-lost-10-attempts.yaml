# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../four-slots.yaml
name: worker-lost-10-attempts
about: A TaskManager with four slots crashes, and fixed-delay allows 10 attempts
config:
  restart-strategy.type: fixed-delay
  restart-strategy.fixed-delay.attempts: 10
  restart-strategy.fixed-delay.delay: 10 s
faults:
  - {at: 9 s, kill: worker, target: 1}
