# SPDX-License-Identifier: GPL-3.0-or-later
#
# None of Flink's tests covers this hang (`recoup help FIRST-SECOND`). The event of the last middle
# subtask is flushed at 30 s, but the event that initializes the sink is only buffered when the
# JobManager crashes. Its successor finds both stages finished and never initializes the sink.
version: 1
base: base.yaml
name: lost-initialization
about: Does a job hang if the JobManager crashes between a stage's end and the next stage's initialization?
faults:
  - {on: store.flush, nth: 3, moment: after, kill: jobmanager}
expect:
  state: TIMEOUT
  findings: [L4]
