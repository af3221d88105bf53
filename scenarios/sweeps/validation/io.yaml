# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: validation-io
about: An empty flush sends no request, so an hour costs 3600 s (1 - exp(-l D)) / D requests.
scenario: jobs/io.yaml
failure: none
axes:
  - {path: config.job-event.store.write-buffer.flush-interval, values: [500 ms, 1 s, 2 s, 5 s]}
replications: 60
