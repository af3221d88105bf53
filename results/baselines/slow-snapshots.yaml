# SPDX-License-Identifier: GPL-3.0-or-later
version: 6
baseline: slow-snapshots
scenario: c8b5c9454efe76e09cff367d56d62010
scenario-file: '../../scenarios/library/slow-snapshots.yaml'
not-simulated: []
recoup: '0.7.0'
model: 10
source-digest: '000b6962047eac01'
reasons:
  - {recoup: '0.6.0', why: 'Guard the costs of the hardened policies.'}
  - {recoup: '0.6.0', why: 'Guard the costs of the hardened policies.'}
  - {recoup: '0.7.0', why: 'Model 10: recoveries that lose rows.'}
runs:
  - seed: 1
    state: FINISHED
    events: 2039
    fingerprint: 41149ae671795b28fc277efde63a4f1f
    layers:
      F1: c0b1ce1bef7ab1b062097775f7c834c5
      F2: 4c1ccc03ac9b8e83008dbb590c7bdb76
      F3: 454b4b861ea93f87c239a93b6e32b313
      F4: 60fecc3b625ba4417fc8915d22fc62d5
      F5: 4e03e0ea47edcd3350204c6c683d1709
      F6: 2823bb90b969fdf063da6b4ae4f3bc7c
    spacing: 64
    points: [
      58a0aca08c870b9b, 55df9f7354284830, cb148312fad3d25d, 41c47e40ad5c3360,
      c895eec53ab087ec, d1e9d4527f74ffc0, 4c82934588b681ac, 6f4e445704a45f77,
      88aaf21140f34dd9, 338d257ec7910f0a, abfa65182a370793, fe95ef83c71ffaa1,
      8af35bb2a16d1055, c2605c3ed2c2db32, 1b34def04acde08f, 693f01aa54b18edf,
      3e01dd28d44b321d, 945b353a2d9c7715, edfa74e86992f087, 4f683f4f92e8a005,
      899edf2650d38dbe, 4e96c452a1a2cdb6, 0d5957e6d7ba06a0, 02185d30de31ca17,
      02b61a70107f8427, fb4a4ef47841b236, aa73620bf8db1f84, be32ca6827de314c,
      fe664f076c663642, d7cfc44fc2adfd95, cc09c1642f296a79]
  - seed: 3
    state: FINISHED
    events: 2046
    fingerprint: af24bb89dcdd3e01601bb20006cdf9b7
    layers:
      F1: efffbddd39ee8b5009f7bafef697b287
      F2: cef75b247ce45cdd2ba56ce6b1b9228e
      F3: f513d14c5e671924e2e5f6b74f4e9d77
      F4: 371f2de41f9d97c7c7cbe9649bfa88e9
      F5: 0643170b7df496399325bb3d681861e8
      F6: a625e6d35514f150739c2f62b05703e5
    spacing: 64
    points: [
      4dad16c4fc6af929, 9eff5c35e1806342, 5525dc5c821487af, 212246c5593747b8,
      78680aa31a0f419a, 63b47eb0296b75ae, b5e40950e198e76d, 4bfd0a76d01c3f82,
      e15529bc87620352, 45ceb41f434af48f, 830861869adfc4aa, 69bbb96c0ab43506,
      1d0b6bffe311fd2b, 4b865dada5437850, f0a451ac3d8e1220, e0b94401677250db,
      f93ec6bf6afa4db9, 86fbca2dc73b42f1, f5dc90f64b79e661, 81e691bb22856b49,
      ada0c2cf249fe80e, abc82af04b7d2067, 77c681f59e8c6078, 8b77415be0dd8407,
      7d999a239fd81419, 7efda3c61ace1ec5, b98d66f8c6c3511d, c909f2c30000e8ab,
      04e29a5e5821ebc3, e5ca762ec1a15d84, 4875a05e81a615ee]
metrics:
  events: {values: [2039, 2046], better: neither, tolerance: 1%, gate: false}
  makespan: {values: [400958275425, 411915761466], better: lower, tolerance: 1%, gate: true}
  faultless-makespan: {values: [325536620136, 334996007018], better: lower, tolerance: 1%, gate: false}
  delay: {values: [75421655289, 76919754448], better: lower, tolerance: 1%, gate: true}
  effective-delay: {values: [75421655289, 76919754448], better: lower, tolerance: 1%, gate: false}
  tasks: {values: [355, 355], better: neither, tolerance: 1%, gate: false}
  attempts: {values: [437, 434], better: lower, tolerance: 1%, gate: false}
  tasks-rerun: {values: [59, 56], better: lower, tolerance: 1%, gate: true}
  tasks-duplicated: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  splits-missing: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  failovers: {values: [1, 1], better: lower, tolerance: 1%, gate: false}
  outage: {values: [18548234758, 20360894317], better: lower, tolerance: 1%, gate: true}
  finished-forgotten: {values: [59, 56], better: lower, tolerance: 1%, gate: true}
  busy: {values: [8392544550486, 8463831117199], better: lower, tolerance: 1%, gate: false}
  useful: {values: [7043899922117, 7121774084817], better: neither, tolerance: 1%, gate: false}
  lost-work: {values: [1348644628369, 1342057032382], better: lower, tolerance: 1%, gate: true}
  orphaned: {values: [232091466474, 281001477400], better: lower, tolerance: 1%, gate: false}
  io-event-store-events: {values: [641, 906], better: neither, tolerance: 1%, gate: false}
  io-event-store-bytes: {values: [1246657, 1551076], better: lower, tolerance: 1%, gate: true}
  io-event-store-appends: {values: [253, 249], better: lower, tolerance: 1%, gate: false}
  io-event-store-flushes: {values: [253, 249], better: lower, tolerance: 1%, gate: false}
  io-event-store-syncs: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  io-event-store-files: {values: [5, 5], better: lower, tolerance: 1%, gate: false}
  io-event-store-snapshots: {values: [38, 36], better: neither, tolerance: 1%, gate: false}
  io-event-store-snapshot-bytes: {values: [1336384, 1574336], better: lower, tolerance: 1%, gate: false}
  io-replay-bytes: {values: [512091, 512171], better: lower, tolerance: 1%, gate: false}
  io-replay-reads: {values: [2, 2], better: lower, tolerance: 1%, gate: false}
  io-requests-mkdir: {values: [2, 2], better: lower, tolerance: 1%, gate: false}
  io-requests-list: {values: [3, 4], better: lower, tolerance: 1%, gate: false}
  io-requests-create: {values: [5, 5], better: lower, tolerance: 1%, gate: false}
  io-requests-append: {values: [253, 249], better: lower, tolerance: 1%, gate: true}
  io-requests-flush: {values: [253, 249], better: lower, tolerance: 1%, gate: true}
  io-requests-sync: {values: [0, 0], better: lower, tolerance: 1%, gate: true}
  io-requests-close: {values: [3, 3], better: lower, tolerance: 1%, gate: false}
  io-requests-read: {values: [2, 2], better: lower, tolerance: 1%, gate: false}
  io-requests-remove: {values: [2, 3], better: lower, tolerance: 1%, gate: false}
  io-server-requests: {values: [281, 279], better: lower, tolerance: 1%, gate: true}
  io-cost-nanousd: {values: [0, 0], better: lower, tolerance: 1%, gate: true}
  protection-recording: {values: [382401623082, 391544232508], better: higher, tolerance: 1%, gate: false}
  protection-unprotected: {values: [31222559, 778444046], better: lower, tolerance: 1%, gate: true}
  heap-needed: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  heap-peak: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  partition-report: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  shuffle-peak: {values: [295698432, 286261248], better: lower, tolerance: 1%, gate: false}
  lost-work.speculation: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  lost-work.task-failure: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-failure: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  lost-work.running-at-crash: {values: [236472596309, 188095099563], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-disabled: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  lost-work.recovery-failed: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  lost-work.recording-stopped: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-recorded: {values: [231273280158, 250349752668], better: lower, tolerance: 1%, gate: false}
  lost-work.log-damaged: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  lost-work.not-snapshotted: {values: [880898751902, 903612180151], better: lower, tolerance: 1%, gate: false}
  lost-work.coordinator-unsupported: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  lost-work.worker-late: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-released: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  lost-work.partition-lost: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  lost-work.downstream-of-reset: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
  lost-work.job-failed: {values: [0, 0], better: lower, tolerance: 1%, gate: false}
