high-availability.type: zookeeper
high-availability.zookeeper.quorum: zk:2181
high-availability.storageDir: hdfs:///ha
execution.batch.job-recovery:
  enabled: true
  previous-worker.recovery.timeout: 1 s
cluster.registration.initial-timeout: 10 s
restart-strategy.type: exponential-delay
