version: 1
name: site
seed: 7
profile: hardened
preset: yarn-zookeeper
config:
  heartbeat.interval: 5 s
  heartbeat.timeout: 25 s
job:
  stages:
    - {name: scan, parallelism: 4, duration: {exponential: {mean: 10 s}}, source: {connector: datagen}}
cluster: {workers: 2, slots: 4, deploy: {exponential: {mean: 1 s}}, restart: 60 s}
storage: hdfs
expect: {lost-work: {at-most: 1 min}}
