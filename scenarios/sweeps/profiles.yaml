# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: profiles
about: How much work does the hardened profile save over Flink 1.20, by failure type?
scenario: jobs/q72.yaml
axes:
  - {path: profile, values: [flink-1.20, hardened]}
  - path: faults
    name: failure
    values:
      - {label: crash, value: [{at: {uniform: {from: 1%, to: 99%}}, kill: jobmanager}]}
      - label: two-crashes
        value:
          - {at: {uniform: {from: 1%, to: 99%}}, kill: jobmanager}
          - {at: {uniform: {from: 1%, to: 99%}}, kill: jobmanager}
      - label: crash-and-taskmanager-loss
        value:
          - {at: {uniform: {from: 1%, to: 99%}}, kill: jobmanager}
          - {at: {uniform: {from: 1%, to: 99%}}, kill: taskmanager, target: random}
      - label: during-replay
        value:
          - {at: {uniform: {from: 20%, to: 99%}}, kill: jobmanager}
          - {on: store.read, nth: 5, moment: after, kill: jobmanager}
      - label: stop
        value: [{at: {uniform: {from: 1%, to: 99%}}, terminate: jobmanager, grace: 30 s}]
  - {path: storage, values: [hdfs, s3], name: store}
replications: 60
