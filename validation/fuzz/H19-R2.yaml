# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: H19-R2
about: "Invariant R2 is violated: master 3: 1 subtasks are finished again that an earlier recovery had taken back; the first is s0[9], attempt 9."
config: {
  execution.batch.job-recovery.enabled: true}
profile: flink-1.20
storage: posix
cluster: {workers: 3, slots: 4}
job: {stages: [
  {name: s0, duration: {lognormal: {median: 30 s, sigma: 0.6}}, parallelism: 13, rerun: fresh}]}
faults: [
  {at: 37%, terminate: master},
  {at: 99%, kill: master}]
stop-at: 2 d
expect: {state: FINISHED, findings: [R1, R2]}
