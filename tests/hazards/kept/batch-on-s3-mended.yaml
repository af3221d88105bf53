apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: nightly}
spec:
  flinkVersion: v1_20
  flinkConfiguration:
    execution.batch.job-recovery.enabled: "true"
    high-availability.type: kubernetes
    high-availability.storageDir: s3://nightly/ha
    high-availability.kubernetes.leader-election.lease-duration: 75 s
    cluster.registration.initial-timeout: 10 s
    execution.batch.adaptive.auto-parallelism.enabled: "false"
    parallelism.default: "64"
    taskmanager.registration.timeout: 1 d
    restart-strategy.type: exponential-delay
  jobManager: {replicas: 1}
