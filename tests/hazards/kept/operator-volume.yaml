apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata:
  name: on-a-volume
spec:
  flinkVersion: v1_20
  flinkConfiguration:
    high-availability.type: kubernetes
    high-availability.storageDir: file:///flink-data/ha
    state.savepoints.dir: file:///flink-data/savepoints
  jobManager: {replicas: 2}
  podTemplate:
    spec:
      containers:
        - name: flink-main-container
          volumeMounts: [{mountPath: /flink-data, name: flink-volume}]
  job: {jarURI: local:///opt/flink/jobs/report.jar}
