# SPDX-License-Identifier: GPL-3.0-or-later
execution.batch.job-recovery.enabled: true
high-availability.type: kubernetes
high-availability.storageDir: hdfs:///flink/ha
