# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: unsynced-files
about: What does a replay do with the holes and gaps that a power loss leaves without syncs?
seed: 3   # has both
storage: {profile: posix, durable-at: sync}
config:
  recoup.event-store.sync: never
  recoup.event-store.boundary: buffered
  recoup.event-store.compaction: never
master: {replace: 20 s}
faults:
  - {name: power, when: {stage: join, finished: 50%}, power-loss: jobmanager, workers: 0}
# There is no expect, because the violations depend on which files the power loss damages.
