# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: daly.yaml
name: segments-mtbf-6h
about: The job of Daly's model; the JobManager fails every 6 h.
faults:
  - {every: {exponential: {mean: 6 h}}, kill: jobmanager}
