# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: slow-storage
about: How slow may the storage be before a short snapshot pause stops helping?
scenario: jobs/short-tasks.yaml
set:
  faults:
    - {name: crash, at: {uniform: {from: 1%, to: 99%}}, kill: jobmanager}
    - {name: slow, at: 0 s, slow: storage, factor: 1, for: 1 d}
axes:
  - {path: faults.slow.factor, name: slowdown, values: [1, 10, 100, 1000]}
  - {path: min-pause, values: [3 min, 10 s, 1 s]}
replications: 20
