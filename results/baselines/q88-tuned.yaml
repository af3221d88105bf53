# SPDX-License-Identifier: GPL-3.0-or-later
version: 2
baseline: q88-tuned
scenario: 092857137e1a6ee59b847a6889948217
recoup: '0.2.0'
model: 4
reasons:
  - {recoup: '0.1.0', why: 'The first baselines.'}
  - {recoup: '0.1.0', why: 'Sources pull their splits, as those of Flink do: the first wave reads everything.'}
  - {recoup: '0.1.0', why: 'Sources pull their splits, as those of Flink do: the first wave reads everything.'}
  - {recoup: '0.2.0', why: 'Recovery as seen on Flink 1.20.5: lost inputs are missed when they are read, workers may be asked twice, new masters start in 0.5 to 2 s'}
  - {recoup: '0.2.0', why: 'Under flink-1.20 the records of the event log are as long as those that Flink 1.20.5 wrote'}
  - {recoup: '0.2.0', why: 'Scenarios have job.stages[].records, which is 0 here.'}
  - {recoup: '0.2.0', why: 'In the log a snapshot is told by its content and its length; its nominal bytes are padding'}
  - {recoup: '0.2.0', why: 'The bytes of a log are hashed block by block'}
  - {recoup: '0.2.0', why: 'Failures that come together restart together; readers notice late that a worker died'}
  - {recoup: '0.2.0', why: 'tolerate-suspended-connections is a key that counts; no event has moved'}
  - {recoup: '0.2.0', why: 'Model 3: server requests, record sizes and estimated probabilities as measured.'}
  - {recoup: '0.2.0', why: 'Model 4; the results are unchanged.'}
runs:
  - seed: 1
    state: FINISHED
    events: 17729
    fingerprint: 7d6c40568084ab160af11c7d7e7151ec
    layers:
      F1: f49d8319919fadab337543ada87ab600
      F2: 63b850c4bcce281fd1c82af6c15dd5e2
      F3: a1a327709422cbae138e304ea76f3338
      F4: 474d87710a60c93be18494a55b6eb7cd
      F5: b0d02238fabfe283f40a5a540ba6198b
      F6: 445a9c1899586b01b426756f7f314ab4
    spacing: 1024
    points: [
      c00c24ffb26cf49b, 1a23ba9d5dec05ee, f7062f30153664ea, 6522b607e3946c9e,
      c4e1822775366179, b919a590902f0a68, 336c86ff62254323, 5563d5ca27017980,
      c1d700fa019d238f, 926caa06bca528ca, 9aae8283d5970b00, 94934974372da556,
      3e12a66771c5b63a, b4419028add30298, ca8d6d09617a1d74, 9b98bf7e9372fb63,
      c18148f02bc244f3]
metrics:
  events: {values: [17729], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [262192479898], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [245393317594], better: lower, tolerance: 1%, gate: false}
  delay: {values: [16799162304], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [16799162304], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [3472], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [3488], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [0], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [11656013812], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [0], better: lower, tolerance: 1%, gate: true}
  busy: {values: [3934991921091], better: lower, tolerance: 1%, gate: false}
  useful: {values: [3852698776483], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [82293144608], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [165035517040], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [3498], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [13408573], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [44], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [44], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [26], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [63], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [1806336], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [5102331], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [29], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [2], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [26], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [44], better: lower, tolerance: 1%, gate: false}
  io-requests-flush: {values: [44], better: lower, tolerance: 1%, gate: false}
  io-requests-sync: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-requests-close: {values: [26], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [29], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [0], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [112], better: lower, tolerance: 1%, gate: false}
  io-cost-nanousd: {values: [0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [250533542882], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [124029182], better: lower, tolerance: 1%, gate: true}
  lost-work.speculation: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [82293144608], better: lower, tolerance: 1%, gate: false}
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
