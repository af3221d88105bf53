# SPDX-License-Identifier: GPL-3.0-or-later
#
# As waves-recovered, with recovery off: at 45 s the job starts from the beginning and takes its
# 60 s: 105 s. Lost: 12 finished subtasks * 10 s = 120 s, and 4 running ones * 5 s = 20 s.
version: 1
base: base.yaml
name: ideal-waves-recovery-off
about: What does a crash in wave 4 of 6 cost without job recovery?
config: {execution.batch.job-recovery.enabled: false}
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
  makespan: {equals: 105000000000 ns}
  delay: {equals: 45000000000 ns}
  outage: {equals: 10000000000 ns}
  lost-work: {equals: 140000000000 ns}
  lost-work.recovery-disabled: {equals: 120000000000 ns}
  lost-work.running-at-crash: {equals: 20000000000 ns}
  finished-forgotten: {equals: 12}
  tasks-rerun: {equals: 12}
