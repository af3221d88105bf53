server:
  port: 8080
logging.level: INFO
