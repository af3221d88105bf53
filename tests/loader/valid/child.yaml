version: 1
name: child
base: base.yaml
config:
  heartbeat: {interval: 6 s}
cluster: {deploy: {lognormal: {median: 2 s, sigma: 0.5}}, workers: 3}
storage: {durable-at: sync}
expect: {lost-work: {at-least: 0 s}}
