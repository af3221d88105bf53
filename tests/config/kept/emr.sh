#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
aws emr create-cluster --configurations '[{"Classification": "flink-conf",
  "Properties": {"heartbeat.timeout": "20 s"}}]'
aws emr create-cluster --configurations "[{\"Properties\": {\"parallelism.default\": \"4\"}}]"
