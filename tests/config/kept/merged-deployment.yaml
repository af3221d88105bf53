# SPDX-License-Identifier: GPL-3.0-or-later
apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
x-common: &common {high-availability.type: kubernetes, heartbeat.timeout: 20 s}
x-batch: &batch
  <<: *common
  heartbeat.timeout: 30 s
  execution.batch.job-recovery.enabled: "true"
metadata: {name: nightly}
spec:
  flinkVersion: v1_20
  flinkConfiguration:
    <<: [*batch, *common]
    heartbeat.interval: 5 s
