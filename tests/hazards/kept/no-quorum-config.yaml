high-availability:
  type: zookeeper
  storageDir: hdfs:///flink/ha
