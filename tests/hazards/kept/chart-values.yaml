replicaCount: 1
flink:
  version: 1.20.1
  config: |
    high-availability.type: zookeeper
    high-availability.zookeeper.quorum: zk:2181
    high-availability.storageDir: oss://bucket/ha
    execution.batch.job-recovery.enabled: true
    restart-strategy.type: exponential-delay
serviceAccount: {create: true}
