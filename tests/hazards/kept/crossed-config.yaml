high-availability.type: zookeeper
high-availability.zookeeper.quorum: zk:2181
high-availability.storageDir: hdfs:///flink/ha
hearbeat.interval: 5 s
heartbeat.timeout: 8 s
our.own.key: 1
restart-strategy.type: fixed-delay
