# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../four-slots.yaml
name: drain
about: A drain of the JobManager, which is process 1, and a TaskManager, with the default options
faults:
  - {at: 9 s, drain: master, workers: 1}
