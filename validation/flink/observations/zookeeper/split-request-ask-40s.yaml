# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
base: ../zookeeper.yaml
name: split-request-ask-40s
about: The same pause as in split-request, with a longer RPC timeout
config:
  pekko.ask.timeout: 40 s
master: {standby: false, restart: 5 s}
job:
  stages:
    - {name: src, parallelism: 4, duration: 6 s, output: 256 kb, source: {connector: filesystem,
       splits: 48}}
    - {name: last, parallelism: 4, duration: 2 s, inputs: [{from: src}]}
faults:
  - {at: 3 s, freeze: master, for: 13 s}
