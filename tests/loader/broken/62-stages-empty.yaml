version: 1
name: broken
job: {stages: []}
cluster: {workers: 1, slots: 1}
