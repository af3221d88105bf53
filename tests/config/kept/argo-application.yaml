# SPDX-License-Identifier: GPL-3.0-or-later
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata:
  name: nightly
  annotations:
    kept: "flinkConfiguration: {heartbeat.timeout: 1 s}\n"
spec:
  source:
    chart: our-flink-job
    helm:
      values: |
        image: {tag: "7"}
        flinkConfiguration:
          high-availability.type: kubernetes
          heartbeat.timeout: 20 s
status:
  history: [{flinkConfiguration: {heartbeat.timeout: 2 s}}]
