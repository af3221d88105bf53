# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../four-slots-advised.yaml
name: pause-90s-advised
about: The JobManager pauses for 90 s, with the advised options
faults:
  - {at: 4500 ms, freeze: master, for: 90 s}
