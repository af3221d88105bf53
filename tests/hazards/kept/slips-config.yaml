high-availability:
  type: zookeeper
  zookeeper.quorum: zk:2181
  storageDir: hdfs:///ha
execution.batch.job-recovery.enable: true
heartbeat.timeout: 50 seconds
heartbeat.interval: ten seconds
restart-strategy.type: exponential-delay
