image:
  repository: flink
  tag: 1.20.0
jobmanager:
  replicas: 2
  memory: 2Gi
  extraEnvVars:
    - name: FLINK_PROPERTIES
      value: |
        cluster.registration.initial-timeout: 10 s
taskmanager:
  replicas: 8
rest:
  port: 8081
flink:
  conf: |-
    execution.batch.job-recovery.enabled: true
    high-availability.type: kubernetes
    high-availability.storageDir: s3://bucket/{{ .Release.Name }}
    heartbeat.timeout: 30000
ingress:
  enabled: false
