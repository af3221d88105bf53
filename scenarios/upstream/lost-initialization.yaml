# SPDX-License-Identifier: GPL-3.0-or-later
#
# Not a test of Flink's, but a hazard that none of them covers (4.12 of our specification, H7 with
# H24). The last middle's finish at 30 s is forced out to the store; the event that initializes the
# sink is only buffered. The master dies in between. Its successor finds both stages finished, never
# initializes the sink, and the job hangs until the simulation stops it.
version: 1
base: base.yaml
name: lost-initialization
about: Does a job hang if the JobManager crashes between a stage's end and the next stage's initialization?
faults:
  - {on: store.flush, nth: 3, moment: after, kill: master}
expect:
  state: TIMEOUT
  findings: [L4]
