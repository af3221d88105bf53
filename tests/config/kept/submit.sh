#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
./bin/flink run-application -t yarn-application \
  -Dyarn.application-attempts=3 \
  -Dhigh-availability.type=zookeeper -D 'heartbeat.timeout=30 s' \
  -yD "taskmanager.numberOfTaskSlots=8" \
  lib/nightly.jar --input hdfs:///orders
