apiVersion: v1
kind: ConfigMap
metadata:
  name: flink-config
data:
  flink-conf.yaml: |+
    jobmanager.rpc.address: flink-jobmanager
    blob.server.port: 6124
    high-availability: kubernetes
    rest.url: http://flink:8081/*
---
apiVersion: v1
kind: Service
metadata: {name: flink-jobmanager}
spec: {ports: [{name: rpc, port: 6123}]}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: flink-jobmanager
spec:
  template:
    spec:
      containers:
        - name: main
          image: registry.example/flink:2.0.1
          env:
            - name: POD_IP
              valueFrom: {fieldRef: {fieldPath: status.podIP}}
            - name: FLINK_PROPERTIES
              value: "heartbeat.timeout: 20 s"
          args: ["standalone-job", "--job-classname", "com.example.Nightly", "-Dparallelism.default=16", "-D", "rest.port=8082"]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: flink-taskmanager}
spec:
  replicas: 4
  template:
    spec:
      containers:
        - name: main
          image: registry.example/flink:2.0.1
          args: [taskmanager]
