# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: worker-too-late
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0.3727 slot-h, delay: 2.012 min, written: 1222 KiB, requests: 80, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0.3727 slot-h, delay: 2.012 min, written: 1222 KiB, requests: 80, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0.3727 slot-h, delay: 2.012 min, written: 1222 KiB, requests: 80, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0.3727 slot-h, delay: 2.012 min, written: 1222 KiB, requests: 80, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: c0ea06fcefc5412d69ae2c1775247a94
passed-as: 'be9d8473dfd9cf1bf2062bd0c12060f2'
scenario-file: '../../scenarios/worker-too-late.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 883
    fingerprint: 11208271b41d300edb78b6bc7201af83
    layers:
      F1: edbb7f64e813f7b40d11b35948b06be8
      F2: 752995150e549998f07f7447733d21d4
      F3: b2ef1f984387160adee29088dfc8b791
      F4: 8d1d71d271fee7b4c6fe488f3ca43c6c
      F5: b73f3ba42ef794683eb3ba5b38d7928c
      F6: 9b1604db56edf5fe92130610dab04945
    spacing: 32
    points: [
      8489f34259fddb26, 2908aafc36662594, f30d266ff32ff63f, f1fa043bf9b6d112,
      4e63dd8f70a65392, f3ed82bb308cce4f, 46caf5d12cec5255, 308c0062d6017249,
      ac63347712497689, 4cef3df8b26a8bbd, 94e947ddd1b747f4, 41fed052e2483fe9,
      ed23e9043402ce38, 8efdad446cbccea2, b7ccd1476cbccea2, 4ec1370ac6a62c5c,
      f223d02833babe7f, 6fae6179bb578642, 7ec863a3a28917b9, b8f3dce73bc438d4,
      6b00b23aefbd647c, 7c845921e64a2712, 19b5a3eae64a2712, 2c8df8d2eb03e71c,
      8f6171a79482c9e6, 0ce624b3854712be, 39ded8d835b3f8fd]
metrics:
  events: {values: [883], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [190680248286], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [69938715227], better: lower, tolerance: 1%, gate: false}
  delay: {values: [120741533059], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [120741533059], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [128], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [221], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [61], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [69350398399], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [61], better: lower, tolerance: 1%, gate: true}
  busy: {values: [3169785795443], better: lower, tolerance: 1%, gate: false}
  useful: {values: [1828117540203], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [1341668255240], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [137802251124], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [192], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1251754], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [64], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [64], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [9], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [652544], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [596518], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [64], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [64], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [80], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [121326926683], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [30023610169], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [27575160], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [27550156], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [9261], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [1207959552], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [507701530432], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [93153527968], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [28420694588], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [712392502252], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
