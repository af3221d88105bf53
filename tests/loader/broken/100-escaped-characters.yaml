version: 1
name: x
about: "Red: \e[31m"
profile: hardened
job:
  stages:
    - {name: a, parallelism: 2, duration: {trace: "a\u2028b.csv", column: x}}
cluster: {workers: 1, slots: "\u009b"}
