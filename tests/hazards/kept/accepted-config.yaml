# recoup: allow REG-TWICE until 2099-12-31, three workers only
# recoup: allow NO-RESTART until 2020-01-01, over long ago
# recoup: allow K8S-RACE until 2099-12-31
high-availability.type: kubernetes
high-availability.storageDir: hdfs:///ha
execution.batch.job-recovery.enabled: true
