# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../four-slots-advised.yaml
name: worker-lost-advised
about: A TaskManager with four slots crashes, with the advised options
faults:
  - {at: 9 s, kill: worker, target: 1}
