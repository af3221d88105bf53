# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../four-slots-advised.yaml
name: pause-30s-advised
about: The JobManager pauses for 30 s, with the advised options
faults:
  - {at: 4500 ms, freeze: master, for: 30 s}
