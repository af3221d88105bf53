apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: reports}
spec:
  flinkVersion: v1_17
  flinkConfiguration:
    high-availability: kubernetes
    high-availability.storageDir: s3://reports/ha
    execution.batch.job-recovery.enabled: "true"
    restart-strategy: fixed-delay
