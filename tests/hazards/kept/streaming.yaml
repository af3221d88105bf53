high-availability.type: zookeeper
high-availability.zookeeper.quorum: zk-0.zk:2181,zk-1.zk:2181
high-availability.storageDir: s3://streams/ha
execution.checkpointing.interval: 1 min
state.backend.type: rocksdb
state.checkpoints.dir: s3://streams/checkpoints
