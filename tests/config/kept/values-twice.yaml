dev:
  flinkConfiguration: {heartbeat.timeout: 10 s}
prod:
  flinkConfiguration: {heartbeat.timeout: 60 s}
