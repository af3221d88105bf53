apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: nightly}
spec:
  flinkVersion: v1_20
  flinkConfiguration:
    execution.runtime-mode: BATCH
    execution.batch.job-recovery.enabled: "true"
    high-availability.type: kubernetes
    high-availability.storageDir: s3://nightly/ha
  jobManager: {replicas: 1}
