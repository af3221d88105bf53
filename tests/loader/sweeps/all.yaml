version: 1
name: everything
axes:
  - {path: scenario, name: job, values: [job.yaml, {label: six, value: other.yaml}]}
  - path: faults
    name: crash
    values:
      - {label: none, value: []}
      - {label: two, value: [{at: 11 s, kill: master, name: one}, {at: 50%, kill: worker, target: random}]}
  - path: profile
    values: [flink-1.20, hardened]
  - path: cluster.workers
    range: {from: 2, to: 4, step: 1}
    with:
      - {path: cluster.slots, values: [6, 4, 3]}
      - {path: storage, values: [hdfs, {profile: hdfs, durable-at: sync}, s3]}
  - path: job.stages.scan.duration
    values: [10 s, {exponential: {mean: 10 s}}]
limits: {virtual-time: 2 h, events: 100000, wall-time: 10 s, memory: 3 gb}
where: not (crash == none and profile == hardened) and (workers != 3 or job == six)
replications:
  until: {metric: lost-work, half-width: 5%, confidence: 99%}
  at-least: 10
  at-most: 40
  batch: 5
random-numbers: independent
seed: 0x10
