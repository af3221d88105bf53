jobmanager:
  rpc:
    address: jm-1
  bind-host: 0.0.0.0
high-availability.type: zookeeper
high-availability:
  zookeeper: {quorum: "zk-1:2181,zk-2:2181"}
classloader.parent-first-patterns.additional: [org.a, org.b]
env.java.opts.all:
heartbeat.timeout: 10 s
