high-availability: zookeeper
high-availability.zookeeper.quorum: zk1:2181
high-availability.storageDir: hdfs:///flink/ha/
yarn.application-attempts: 1
restart-strategy: failure-rate
execution.batch.job-recovery.enabled: true
cluster.registration.initial-timeout: 10 s
