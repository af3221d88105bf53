jobmanager:
  rpc:
    address: localhost
  memory:
heartbeat:
  interval: PT5S
  timeout: 40000
high-availability:
  type: kubernetes
  storageDir: s3://bucket/flink/ha
env.java.opts: [a, b]
