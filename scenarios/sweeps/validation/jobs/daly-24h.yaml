# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: daly.yaml
name: segments-mtbf-24h
about: The job of Daly's model; the JobManager fails every 24 h.
faults:
  - {every: {exponential: {mean: 24 h}}, kill: jobmanager}
