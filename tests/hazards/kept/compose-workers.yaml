x-image: &image flink:1.20.1
services:
  jobmanager:
    image: *image
    command: jobmanager
    environment:
      FLINK_PROPERTIES: |
        high-availability.type: zookeeper
        high-availability.zookeeper.quorum: zk:2181
        high-availability.storageDir: hdfs://namenode/flink
        execution.batch.job-recovery.enabled: true
        restart-strategy.type: fixed-delay
        taskmanager.registration.timeout: 2 d
  taskmanager:
    image: *image
    command: taskmanager
    environment:
      FLINK_PROPERTIES: |
        execution.batch.job-recovery.enabled: true
        cluster.registration.initial-timeout: 20 s
