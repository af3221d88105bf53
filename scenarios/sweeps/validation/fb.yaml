# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: validation-fb
about: A full buffer of n = 10, 50 or 104 events is written immediately, in addition to the flush every second.
scenario: jobs/fb.yaml
axes:
  - path: config.job-event.store.write-buffer.size
    name: buffer
    values: [33370 b, 166850 b, 347048 b]
replications: 500
