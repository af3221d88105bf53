# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: storage-outage
about: What does a crash on YARN cost while HDFS is in safe mode for two minutes?
preset: yarn-zookeeper
master: {restart: 15 s}  # two exits within 10 s would end the application
faults:
  - {name: crash, at: 50%, kill: jobmanager}
  - {name: hdfs, at: 50%, fail: safe-mode, for: 2 min}
# New JobManagers cannot make a folder, and exit. The first one after the outage recovers it.
expect:
  outcome: finished
  outage: {at-least: 2 min}
