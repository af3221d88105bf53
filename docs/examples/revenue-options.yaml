# SPDX-License-Identifier: GPL-3.0-or-later
env.java.opts.jobmanager: -Xrs
job-event.store.write-buffer.flush-interval: 100 ms
cluster.registration.initial-timeout: 10 s
taskmanager.registration.timeout: 1 d
resourcemanager.taskmanager-registration.timeout: 5 min
execution.batch.job-recovery.snapshot.min-pause: 2 s
