# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: base.yaml
name: compaction
about: How much do checkpoints add to the log of a job with a large snapshot?
engine: {payload: 1 kb}
job:
  stages:
    - {name: s0, parallelism: 1, duration: 5 s, coordinator: {batch-snapshot: true, state: 1 mb}}
    - {name: s1, parallelism: 100, duration: 5 s, inputs: [{from: s0}]}
    - {name: s2, parallelism: 100, duration: 5 s, inputs: [{from: s1}]}
    - {name: s3, parallelism: 100, duration: 5 s, inputs: [{from: s2}]}
    - {name: s4, parallelism: 100, duration: 5 s, inputs: [{from: s3}]}
    - {name: s5, parallelism: 100, duration: 5 s, inputs: [{from: s4}]}
    - {name: s6, parallelism: 100, duration: 5 s, inputs: [{from: s5}]}
    - {name: s7, parallelism: 100, duration: 5 s, inputs: [{from: s6}]}
    - {name: s8, parallelism: 100, duration: 5 s, inputs: [{from: s7}]}
expect:
  state: FINISHED
  outcome: finished
  io-event-store-bytes: {between: [2.5 mb, 3.7 mb]}   # 1.8 mb without compaction
