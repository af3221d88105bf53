# The session stands below its job, whose settings come too late for processes.
apiVersion: flink.apache.org/v1beta1
kind: FlinkSessionJob
metadata: {name: nightly}
spec:
  deploymentName: shared
  flinkConfiguration:
    execution.batch.job-recovery.enabled: "true"
    restart-strategy.type: exponential-delay
  job: {jarURI: https://repo/job.jar, parallelism: 64}
---
apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: shared}
spec:
  flinkVersion: v1_20
  flinkConfiguration:
    high-availability.type: kubernetes
    high-availability.storageDir: s3://bucket/ha
---
apiVersion: flink.apache.org/v1beta1
kind: FlinkSessionJob
metadata: {name: elsewhere}
spec:
  deploymentName: other
  job: {jarURI: https://repo/job.jar}
