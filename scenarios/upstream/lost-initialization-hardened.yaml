# SPDX-License-Identifier: GPL-3.0-or-later
#
# The same instant under the hardened profile: after a recovery the library initializes what is
# possible. START at 40 s, the sinks run from 40 s to 45 s.
version: 1
base: base.yaml
name: lost-initialization-hardened
about: Does the hardened profile finish a job that hangs on Flink?
profile: hardened
faults:
  - {on: store.flush, nth: 5, moment: after, kill: jobmanager}  # the one after the last middle's finish
expect:
  state: FINISHED
  makespan: {equals: 45 s}
  finished-forgotten: {equals: 0}
