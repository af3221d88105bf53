apiVersion: flink.apache.org/v1beta1
kind: FlinkDeployment
metadata: {name: alerts}
spec:
  flinkVersion: v2_2
  flinkConfiguration:
    state.checkpoints.dir: s3://alerts/checkpoints
    high-availability: {type: kubernetes, storageDir: "s3://alerts/ha"}
    kubernetes.operator.savepoint.format.type: NATIVE
  # Only a stream goes on from a savepoint.
  job: {jarURI: local:///opt/flink/usrlib/alerts.jar, upgradeMode: last-state}
