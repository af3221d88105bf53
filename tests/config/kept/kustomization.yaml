# SPDX-License-Identifier: GPL-3.0-or-later
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources: [../base]
patches:
  - target: {kind: FlinkDeployment}
    patch: |-
      - op: replace
        path: /spec/jobManager/replicas
        value: 2
      - op: add
        path: /spec/flinkConfiguration/heartbeat.timeout
        value: 20 s
      - op: add
        path: /spec/flinkConfiguration/env.java.opts.all~1x
        value: a
  - patch: |
      apiVersion: flink.apache.org/v1beta1
      kind: FlinkDeployment
      metadata: {name: nightly}
      spec:
        flinkConfiguration: {heartbeat.interval: 5 s}
