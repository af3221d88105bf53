apiVersion: ververica.platform/v1
kind: Deployment
metadata: {name: reports}
spec:
  template:
    spec:
      # The platform's own election, with storage of its own.
      flinkConfiguration: {high-availability: vvp-kubernetes, execution.checkpointing.interval: 10s}
