services:
  jobmanager:
    image: flink:1.20.1
    command: jobmanager
    environment:
      - |
        FLINK_PROPERTIES=
        jobmanager.rpc.address: jobmanager
        high-availability.type: zookeeper
        high-availability.zookeeper.quorum: zookeeper:2181
        high-availability.storageDir: hdfs://namenode/flink
        execution.batch.job-recovery.enabled: true
        cluster.registration.initial-timeout: 10s
        restart-strategy.type: exponential-delay
  taskmanager:
    image: flink:1.20.1
    depends_on: [jobmanager]
    command: taskmanager
    environment:
      - |
        FLINK_PROPERTIES=
        jobmanager.rpc.address: jobmanager
        taskmanager.numberOfTaskSlots: 2
