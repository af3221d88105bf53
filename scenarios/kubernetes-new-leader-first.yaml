# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: kubernetes-new-leader-first
about: Does recovery help on Kubernetes, where TaskManagers can find the new leader before the old one times out?
preset: kubernetes-standby
ha: {old-address: replaced}
faults:
  - {when: {stage: join, finished: 20%}, kill: jobmanager}
# A worker that registers at a new leader while it still believes in the old one first tells what it
# holds and then drops it. The new leader counts on it, its consumers find nothing, and without a
# restart strategy the first failure ends the job. (One master in 25 asks too late, finds nothing, and
# runs all of it again; base.yaml leaves that out with `asked`.)
expect:
  state: FAILED
  findings: [W1]
