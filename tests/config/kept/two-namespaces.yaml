apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: night, namespace: north}
spec: {flinkVersion: v1_20, flinkConfiguration: {heartbeat.timeout: 20 s}}
---
apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: night, namespace: south}
spec: {flinkVersion: v1_20, flinkConfiguration: {heartbeat.timeout: 30 s}}
