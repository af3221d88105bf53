# A pasted file of a real cluster.
jobmanager.rpc.address: localhost
heartbeat.interval: 5000
heartbeat.timeout: 40 s   # with a comment
high-availability: zookeeper
high-availability.storageDir: hdfs:///flink/ha
high-availability.zookeeper.quorum: zk-1:2181,zk-2:2181
s3.secret-key: hunter2
slot.request.timeout: 10000
execution.batch.job-recovery.enabled: TRUE
job-event.store.write-buffer.size: 64kb
restart-strategy: fixed-delay
restart-strategy.fixed-delay.attempts: 3
this line is nothing
