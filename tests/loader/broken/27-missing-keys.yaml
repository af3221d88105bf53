version: 1
job:
  stages:
    - {name: scan}
