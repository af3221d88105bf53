# SPDX-License-Identifier: GPL-3.0-or-later
#
# As wait-ends-early, but worker 1, which holds the output of producers 2 and 3, dies at 16 s, while
# no master leads, and never comes back. START at 25 s; worker 0 reports at once; the wait for the
# rest lasts 30 s, until 55 s. Producers 2 and 3 are reset and run on worker 0's 2 slots from 55 s to
# 65 s; the 4 consumers need 2 waves of 20 s there: 65 + 40 = 105 s.
# Lost: 4 consumers * 5 s running at the crash; 2 producers * 10 s whose data is gone.
# Outage: 7 (detect) + 3 (start) + 30 (wait) = 40 s.
version: 1
base: base.yaml
name: ideal-wait-times-out
about: Which producers run again if the wait for TaskManagers times out?
config:
  execution.batch.job-recovery.enabled: true
  execution.batch.job-recovery.previous-worker.recovery.timeout: 30 s
job:
  stages:
    - {name: produce, parallelism: 4, duration: 10 s, output: 1 mb}
    - {name: consume, parallelism: 4, duration: 20 s, inputs: [{from: produce, exchange: all-to-all}]}
faults:
  - {at: 15 s, kill: jobmanager}
  - {at: 16 s, kill: taskmanager, target: 1}
expect:
  makespan: {equals: 105000000000 ns}
  outage: {equals: 40000000000 ns}
  lost-work: {equals: 40000000000 ns}
  lost-work.running-at-crash: {equals: 20000000000 ns}
  lost-work.partition-lost: {equals: 20000000000 ns}
  finished-forgotten: {equals: 2}
  tasks-rerun: {equals: 2}
