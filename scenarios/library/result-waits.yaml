# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: result-waits
about: Does the job wait until the storage accepts its result?
faults:
  - {name: denied, at: 99%, fail: EACCES, for: 10 min}
expect:
  state: FINISHED
  outcome: finished
  delay: {between: [590 s, 600 s]}
  lost-work: {equals: 0 s}
