services:
  jobmanager:
    image: flink:1.20
    command: jobmanager
    environment:
      - |
        FLINK_PROPERTIES=
        high-availability.type: zookeeper
        high-availability.zookeeper.quorum: zk:2181
        high-availability.storageDir: hdfs:///flink/ha
        execution.batch.job-recovery.enabled: true
        restart-strategy.type: exponential-delay
  taskmanager:
    image: flink:1.20
    command: taskmanager
