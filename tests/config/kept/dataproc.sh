#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
gcloud dataproc clusters create nightly \
  --properties='^#^flink:heartbeat.timeout=20s#yarn:yarn.log-aggregation-enable=true' \
  --properties flink:parallelism.default=4,flink:restart-strategy.type=fixed-delay
