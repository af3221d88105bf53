# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: workers-asked-twice
about: What does a crash cost if a slow JobManager makes the TaskManagers register twice?
cluster: {asked: twice}
faults:
  - {when: {stage: join, finished: 20%}, kill: jobmanager}
# A new master enters a worker, asks it for its outputs and answers; the worker has asked again
# meanwhile, is entered again, and its second list comes when the wait is over. Flink lets go of all
# that a late list names, though the first one counts on it. Without a restart strategy the first
# consumer that fails to read ends the job. One in ten crashes of this job goes this way;
# cluster.registration.initial-timeout: 10 s prevents it.
expect:
  state: FAILED
  findings: [W3]
