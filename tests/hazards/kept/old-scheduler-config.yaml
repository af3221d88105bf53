jobmanager.scheduler: default
high-availability.type: zookeeper
high-availability.zookeeper.quorum: zk:2181
high-availability.storageDir: hdfs:///ha
execution.batch.job-recovery.enabled: true
cluster.registration.initial-timeout: 15000
restart-strategy.type: fixed-delay
