apiVersion: v1
kind: ConfigMap
metadata: {name: flink-config}
data:
  config.yaml: |
    high-availability: {type: kubernetes, storageDir: "hdfs:///flink/ha"}
    execution.batch.job-recovery.enabled: true
    restart-strategy.type: exponential-delay
    cluster.registration.initial-timeout: 10 s
    taskmanager.registration.timeout: 1 d
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: jobmanager}
spec:
  template:
    spec:
      containers:
        - name: main
          image: flink:1.20.1
          args: [jobmanager]
          # The workers keep 50 s, and it is they who must notice.
          env: [{name: FLINK_PROPERTIES, value: "heartbeat.timeout: 10 s"}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: taskmanager}
spec:
  template:
    spec:
      containers: [{name: main, image: "flink:1.20.1", args: [taskmanager]}]
