# Lines, no YAML.
high-availability: zookeeper
  high-availability.zookeeper.quorum: zk-1:2181,zk-2:2181   # all three
rest.bind-address: *
env.java.opts: "-Dkey: value"
metrics.reporters:
parallelism.default:8
execution.batch.job-recovery.enabled: false
	heartbeat.timeout: 20000
execution.batch.job-recovery.enabled: true
