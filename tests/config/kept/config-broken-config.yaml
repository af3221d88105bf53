high-availability.type: zookeeper
rest.bind-address: *
