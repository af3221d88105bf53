high-availability.type: zookeeper
rest.bind-address: *
heartbeat.timeout: 40 s
