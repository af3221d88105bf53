# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: bug-master-wakes
about: A frozen JobManager resumes and disconnects the TaskManager from its successor.
profile: flink-1.20
cluster: {workers: 1, slots: 1, reconnect: 10 ms}
preset: standalone-zookeeper
storage: ideal
job:
  stages:
    - {name: map, parallelism: 1, duration: 2 min}
faults:
  - {at: 15 s, freeze: jobmanager, for: 1 min}
expect: {state: FAILED}
