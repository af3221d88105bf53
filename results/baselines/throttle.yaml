# SPDX-License-Identifier: GPL-3.0-or-later
version: 9
baseline: throttle
reasons:
  - {why: 'Model 13: hardened retries only failed snapshots, and probes a failing storage.', recoup: '0.10.0'}
  - {why: 'Group commit, late TaskManagers and the stop of the event store.', recoup: '0.10.0'}
  - {why: 'Model 15: after SIGTERM, Flink halts the JVM within 5 s.', recoup: '0.11.0'}
  - {why: 'Model version 16.', recoup: '0.12.0'}
  - {why: 'The baselines start a history of their means.', bad-runs: 0%, lost-work: 0 slot-h, delay: 2.418 min, written: 5160 KiB, requests: 214, seeds: 1, model: 16, recoup: '0.12.0'}
  - {why: 'The model counts the rows that a failed job leaves, and the format is 8.', bad-runs: 0%, lost-work: 0 slot-h, delay: 2.418 min, written: 5160 KiB, requests: 214, seeds: 1, model: 17, recoup: '0.13.0'}
  - {why: 'Model 18: a failed job leaves committed rows, and a consumer prefers its producer.', bad-runs: 0%, lost-work: 0 slot-h, delay: 2.418 min, written: 5160 KiB, requests: 214, seeds: 1, model: 18, recoup: '0.14.0'}
  - {why: 'A subtask gets any free slot of the job''s pool, as on Flink.', bad-runs: 0%, lost-work: 0 slot-h, delay: 2.418 min, written: 5160 KiB, requests: 214, seeds: 1, model: 20, recoup: '0.16.0'}
scenario: e5476b501c4a49965c48489631ca7e4d
passed-as: 'e392b16bd41b64926032948c6166de6f'
scenario-file: '../../scenarios/library/throttle.yaml'
not-simulated: []
recoup: '0.16.0'
model: 20
source-digest: 'ca70bff129394005'
runs:
  - seed: 1
    state: FINISHED
    events: 1682
    fingerprint: 97bc3f481eaf2561eb4ead85960eb852
    layers:
      F1: 63116f9af1f6633742eb58ceef3d70ed
      F2: 4d1a41ace88f766bf9d1e783f1b144d6
      F3: f34e9890e19761449d0b0e902d26fc30
      F4: b4373c7de5910876d71143c9caebaed8
      F5: 242aeb412e65f6365a06ebf040fb8d55
      F6: f7d0a03c7a0b7102bd0aca8ddbac1c04
    spacing: 64
    points: [
      8a59840b57099f0c, 94074199e5e7ab20, 074eafaae3e34934, 68f2ef7fe3e34934,
      0b8de6c9bb88fe51, 551362cb674214b5, 9e0d369eea09ff62, 2b88b5fde2b924ef,
      55222b78a73d27c5, 9ca54358f4e59d1c, 9103f633b7c04300, a467bb734d3cc9c4,
      5005df891c3dfe05, 7b065ce7f955e105, b6efcb047d1ba1fa, 99ab09287120325f,
      8e75cda2842fed47, 3cd783fac9246bd8, e638e1aa954d67e4, 7512c05ebfbfd55b,
      cbbc687381496875, bfd3f79915489da7, 9659d1d698b081bd, 6cff4c5733547902,
      f4386aff1db96f59, 3cf44968add07742]
metrics:
  events: {values: [1682], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [470624233781], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325536620136], better: lower, tolerance: 1%, gate: false}
  delay: {values: [145087613645], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [145087613645], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [355], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [0], better: lower, tolerance: 1%, gate: false}
  outage: {values: [0], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [7043899922117], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [0], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [524], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [5284206], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [189], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [188], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [30], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [970240], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [4], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [189], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [188], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [1], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [214], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [470615816196], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [8417585], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [282066944], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0], better: lower, tolerance: 1%, gate: false}
