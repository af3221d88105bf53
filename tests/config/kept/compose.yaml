x-flink: &flink
  image: flink:1.20.2-scala_2.12-java17
  environment:
    - |
      FLINK_PROPERTIES=
      jobmanager.rpc.address: jobmanager
      high-availability.type: zookeeper
      high-availability.storageDir: file:///opt/ha
      # recoup: allow LOCAL-DISK until 2027-01-31, one host only
services:
  zookeeper:
    image: zookeeper:3.9
  jobmanager:
    <<: *flink
    command: jobmanager
    ports: ["8081:8081"]
  taskmanager:
    image: flink:1.20.2-scala_2.12-java17
    command: taskmanager
    scale: 3
    environment:
      FLINK_PROPERTIES: |
        jobmanager.rpc.address: jobmanager
        taskmanager.numberOfTaskSlots: 4
