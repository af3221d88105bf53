version: 1
name: broken
job:
  stages:
    - {name: scan, parallelism: 4, duration: 10 s, source: {batch-snapshot: true}}
    - {name: join, parallelism: 2, duration: 5 s, inputs: [{from: scan}]}
cluster: {workers: 2, slots: 4}
key00: 1
key01: 1
key02: 1
key03: 1
key04: 1
key05: 1
key06: 1
key07: 1
key08: 1
key09: 1
key10: 1
key11: 1
key12: 1
key13: 1
key14: 1
key15: 1
key16: 1
key17: 1
key18: 1
key19: 1
key20: 1
key21: 1
key22: 1
key23: 1
key24: 1
