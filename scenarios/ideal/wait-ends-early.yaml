# SPDX-License-Identifier: GPL-3.0-or-later
#
# 4 producers of 10 s, then 4 consumers of 20 s, on 2 workers with 2 slots each. The master dies at
# 15 s, 5 s into the consumers: 4 * 5 = 20 s lost. START at 25 s. The workers register 4 s later and
# report all 4 needed partitions at 29 s: the wait ends there, not at 25 + 30 = 55 s. Consumers run
# from 29 s to 49 s. Outage: 7 (detect) + 3 (start) + 4 (wait) = 14 s.
version: 1
base: base.yaml
name: ideal-wait-ends-early
about: Does the wait for TaskManagers end as soon as all needed partitions are reported?
config: {execution.batch.job-recovery.enabled: true}
cluster: {reconnect: 4 s}
job:
  stages:
    - {name: produce, parallelism: 4, duration: 10 s, output: 1 mb}
    - {name: consume, parallelism: 4, duration: 20 s, inputs: [{from: produce, exchange: all-to-all}]}
faults:
  - {at: 15 s, kill: jobmanager}
expect:
  makespan: {equals: 49000000000 ns}
  faultless-makespan: {equals: 30000000000 ns}
  outage: {equals: 14000000000 ns}
  lost-work: {equals: 20000000000 ns}
  lost-work.running-at-crash: {equals: 20000000000 ns}
  finished-forgotten: {equals: 0}
