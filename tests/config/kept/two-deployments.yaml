# recoup: allow NO-HA until 2027-06-30, the job is short
apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: hourly}
spec:
  flinkVersion: v1_20
  flinkConfiguration:
    taskmanager.numberOfTaskSlots: "2"
  job: {jarURI: local:///opt/job.jar}
---
apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: nightly}
spec:
  flinkVersion: v2_1
  flinkConfiguration:
    high-availability:
      type: kubernetes
      storageDir: s3://bucket/ha
    execution.batch.job-recovery.enabled: true
    # recoup: allow K8S-RACE, it may start again
  jobManager: {replicas: 2}
