# SPDX-License-Identifier: GPL-3.0-or-later
version: 1
name: etl
config-file: etl-deployment.yaml
job:
  stages:
    - name: scan
      parallelism: 200                # set by the job
      duration: {lognormal: {median: 3 min, sigma: 0.3}}
      output: 256 mb
      source: {connector: filesystem, splits: 2000}
    - name: aggregate
      parallelism: auto               # chosen by Flink at run time
      recorded-parallelism: 80        # what it chose when the duration was measured
      duration: {lognormal: {median: 4 min, sigma: 0.3}}
      reading: 100%                   # losing an input in this time fails it
      inputs: [{from: scan}]
cluster: {workers: 10, slots: 4}
faults: [{at: 70%, kill: jobmanager}]
