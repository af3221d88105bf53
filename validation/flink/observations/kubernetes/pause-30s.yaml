# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../four-slots.yaml
name: pause-30s
about: The JobManager pauses for 30 s, with the default options
faults:
  - {at: 4500 ms, freeze: master, for: 30 s}
