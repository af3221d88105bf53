# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../four-slots-advised.yaml
name: pause-30s-renew-60s
about: The JobManager pauses for 30 s, with the advised options and a renew deadline of 60 s
config:
  high-availability.kubernetes.leader-election.renew-deadline: 60 s
faults:
  - {at: 4500 ms, freeze: master, for: 30 s}
