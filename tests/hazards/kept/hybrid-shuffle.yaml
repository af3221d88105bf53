apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: hybrid}
spec:
  flinkVersion: v2_1
  flinkConfiguration:
    execution:
      batch-shuffle-mode: ALL_EXCHANGES_HYBRID_SELECTIVE
      batch.job-recovery.enabled: true
    high-availability: {type: kubernetes, storageDir: "hdfs:///ha"}
    heartbeat: {timeout: 10 s, interval: 2 s}
    cluster.registration.initial-timeout: 10 s
    restart-strategy.type: exponential-delay
