# SPDX-License-Identifier: GPL-3.0-or-later
# A cluster with everything at its default: high availability and job recovery are on.
apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata:
  name: nightly
spec:
  image: flink:1.20
  flinkVersion: v1_20
  flinkConfiguration:
    taskmanager.numberOfTaskSlots: "8"
    high-availability.type: kubernetes
    high-availability.storageDir: s3://flink/ha
    execution.batch.job-recovery.enabled: "true"
  serviceAccount: flink
  jobManager: {resource: {memory: 2048m, cpu: 1}}
  taskManager: {resource: {memory: 4096m, cpu: 2}}
