# SPDX-License-Identifier: GPL-3.0-or-later
#
# JMFailoverITCase.testTaskExecutorNotRegisterOnTime: with a timeout of 0 no worker can report in
# time (it needs 1 ms to do so): nothing is recovered, all 8 sources run again.
version: 1
base: failover-base.yaml
name: c6-3-workers-not-on-time
about: Does the job stay correct when no TaskManager registers in time?
config: {execution.batch.job-recovery.previous-worker.recovery.timeout: 0 s}
network: {latency: 1 ms}
faults:
  - {at: 15 s, kill: jobmanager}
expect:
  state: FINISHED
  finished-forgotten: {equals: 8}
  tasks-rerun: {equals: 8}
  lost-work.worker-late: {equals: 80 s}
  findings: [W4]
