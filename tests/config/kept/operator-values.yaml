operatorPod: {priorityClassName: null}
defaultConfiguration:
  create: true
  append: true
  config.yaml: |+
    # what every deployment starts with
    kubernetes:
      operator:
        reconcile.interval: 30 s
    high-availability:
      type: kubernetes
  log4j-operator.properties: |+
    rootLogger.level: INFO
