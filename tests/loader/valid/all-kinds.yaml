# Every form of the grammar once; the mutation test starts from here, too.
version: 1
name: all-kinds
about: "A quoted: sentence"
seed: 0x10
profile: flink-1.20
preset: standalone-zookeeper
config:
  execution:
    batch:
      job-recovery: {enabled: true, snapshot.min-pause: 1 min}
  job-event.store.write-buffer.size: 64kb
  heartbeat.interval: 5000
  restart-strategy.type: exponential-delay
  restart-strategy.exponential-delay.attempts-before-reset-backoff: 5
  recoup.recovery.trim: coordinator-stages
  recoup.snapshot.timeout: 10 s
  recoup.worker.retention: by-job
job:
  stages:
    - name: scan
      parallelism: 8
      duration: {lognormal: {median: 12 s, sigma: 0.4}}
      output: {uniform: {from: 1 mb, to: 64 mb}}
      rerun: fresh
      source: {splits: 100, split-state: 100 b, connector: filesystem}
      coordinator: {state: 1 kb}
    - name: map
      parallelism: 4
      duration: {weibull: {scale: 6 s, shape: 0.7}}
      inputs: [{from: scan, exchange: pointwise}]
    - name: join
      parallelism: auto
      duration: {quantiles: [[0, 1 s], [0.5, 4 s], [0.99, 40 s], [1, 65 s]]}
      inputs: [{from: scan, exchange: all-to-all}, {from: map}]
      coordinator: {batch-snapshot: true, state: 4 kb}
    - name: sort
      parallelism: 3
      duration: {trace: trace.csv, column: run_ms}
      output: {trace: trace.csv, column: bytes}
      inputs: [{from: join}]
    - name: sink
      parallelism: 1
      duration: {mixture: [[0.99, {normal: {mean: 10 s, sd: 1 s}}], [0.01, {pareto: {min: 1 s, alpha: 1.5}}]]}
      inputs: [{from: sort}]
cluster: {workers: 3, slots: 4, deploy: 200 ms, restart: never, reconnect: {exponential: {mean: 100 ms}}}
master: {start: 8 s, standby: false, restart: 20 s}
ha: {type: zookeeper, session-granted-max: 20 s}
storage:
  profile: hdfs
  durable-at: sync
  flush: {exponential: {mean: 2 ms}}
  create: 3 ms
  bandwidth: 50 mb/s
  price: {append: 1 nano-usd, close: 5000 nano-usd}
network: {latency: {uniform: {from: 100 us, to: 1 ms}}}
faults:
  - {name: first, at: 95 s, kill: master}
  - {at: 50%, terminate: master, grace: 10 s}
  - {at: {uniform: {from: 10%, to: 90%}}, kill: worker, target: 2}
  - {when: {stage: join, finished: 12.5%}, kill: master}
  - {every: {weibull: {scale: 6 h, shape: 0.7}}, kill: worker, target: each}
  - {on: store.flush, nth: 3, moment: mid, kill: master}
  - {on: store.append, nth: 2, fail: ENOSPC, count: all}
  - {on: store.read, fail: ETIMEDOUT}
expect:
  state: FAILED
  lost-work: {at-least: 1 s, at-most: 5 min}
  lost-work.not-recorded: {equals: 0 s}
  io-event-store-bytes: {between: [1 kb, 1 mb]}
  failovers: {at-most: 3}
  io-cost-nanousd: {at-most: 100000 nano-usd}
  findings: [R2, T10]
stop-at: 2 h
events-max: 1000000
