version: 1
name: never
job:
  stages:
    - {name: a, parallelism: 2, duration: 1 s}
cluster: {workers: 1, slots: 1}
faults:
  - {every: 0 s, kill: master}
  - {every: {exponential: {mean: 0 s}}, kill: master}
  - {every: {weibull: {scale: 0 s, shape: 1}}, kill: worker}
  - {every: {uniform: {from: 0 s, to: 0 s}}, kill: worker}
  - {every: {mixture: [[1, {exponential: {mean: 0 s}}]]}, kill: worker}
  - {every: {lognormal: {median: 0 s, sigma: 1}}, kill: worker}
  - {every: {quantiles: [[0, 0 s], [1, 0 s]]}, kill: worker}
  - {every: {trace: zeros.csv, column: gap}, kill: worker}
  - {every: {pareto: {min: 0 s, alpha: 2}}, kill: worker}
