jobmanager.rpc.address: {{ master }}
high-availability: zookeeper
high-availability.zookeeper.quorum: zk:2181
high-availability.storageDir: {{ storage }}/ha
execution.batch.job-recovery.enabled: true
cluster.registration.initial-timeout: ${REGISTRATION}
restart-strategy: exponential-delay
