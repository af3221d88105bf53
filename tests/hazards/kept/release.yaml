apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: reports}
spec:
  values:
    flink:
      flink-conf.yaml: |
        high-availability.type: kubernetes
        high-availability.storageDir: hdfs:///flink/ha
        execution.batch.job-recovery.enabled: true
        heartbeat.timeout: 8000
        heartbeat.interval: 2000
