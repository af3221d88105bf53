# SPDX-License-Identifier: GPL-3.0-or-later
#
# Six waves of 4 subtasks on 4 slots, 10 s each: 60 s without a crash. The master dies at 35 s, 5 s
# into wave 4. START at 45 s; the workers report at once, so wave 4 starts again at 45 s; 3 waves
# are left: 45 + 30 = 75 s. Lost: 4 running subtasks * 5 s = 20 s. Waves 1 to 3 ended with a cut,
# so nothing that had finished is forgotten. Outage: 7 (detect) + 3 (start) = 10 s.
version: 1
base: base.yaml
name: ideal-waves-recovered
about: What does a crash in wave 4 of 6 cost if all finished waves are recovered?
config: {execution.batch.job-recovery.enabled: true}
job:
  stages:
    - {name: wave-1, parallelism: 4, duration: 10 s, output: 1 mb}
    - {name: wave-2, parallelism: 4, duration: 10 s, output: 1 mb, inputs: [{from: wave-1, exchange: all-to-all}]}
    - {name: wave-3, parallelism: 4, duration: 10 s, output: 1 mb, inputs: [{from: wave-2, exchange: all-to-all}]}
    - {name: wave-4, parallelism: 4, duration: 10 s, output: 1 mb, inputs: [{from: wave-3, exchange: all-to-all}]}
    - {name: wave-5, parallelism: 4, duration: 10 s, output: 1 mb, inputs: [{from: wave-4, exchange: all-to-all}]}
    - {name: wave-6, parallelism: 4, duration: 10 s, inputs: [{from: wave-5, exchange: all-to-all}]}
faults:
  - {at: 35 s, kill: jobmanager}
expect:
  makespan: {equals: 75000000000 ns}
  faultless-makespan: {equals: 60000000000 ns}
  delay: {equals: 15000000000 ns}
  outage: {equals: 10000000000 ns}
  lost-work: {equals: 20000000000 ns}
  lost-work.running-at-crash: {equals: 20000000000 ns}
  finished-forgotten: {equals: 0}
  tasks-rerun: {equals: 0}
