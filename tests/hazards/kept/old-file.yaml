apiVersion: v1
kind: ConfigMap
metadata: {name: flink-config}
data:
  flink-conf.yaml: |
    high-availability.type: kubernetes
    high-availability.storageDir: gs://bucket/ha
    restart-strategy.type: exponential-delay
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: flink-jobmanager}
spec:
  replicas: 2
  template:
    spec:
      containers:
        - {name: jobmanager, image: "flink:2.0.0-java17", args: [jobmanager]}
