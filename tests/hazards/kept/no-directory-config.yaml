high-availability.type: zookeeper
high-availability.zookeeper.quorum: localhost:2181
restart-strategy.type: fixed-delay
execution.batch.job-recovery.enabled: true
cluster.registration.initial-timeout: 10 s
