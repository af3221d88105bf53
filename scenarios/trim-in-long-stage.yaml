# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: trim-in-long-stage
about: How much of a long stage is lost if the JobManager crashes between two snapshots?
job:
  stages:
    - name: map
      parallelism: 2000
      duration: {lognormal: {median: 10 s, sigma: 0.3}}
faults:
  - {at: 300 s, kill: jobmanager}
# About 4 finishes a second; snapshots at the first finish (about 5 s) and 180 s later. Everything
# after the one at about 185 s is on the store and is dropped all the same: about 115 s of it.
expect:
  state: FINISHED
  outcome: finished
  finished-forgotten: {between: [380, 520]}
  lost-work.not-snapshotted: {at-least: 60 min}
  lost-work.not-recorded: {at-most: 4 min}
