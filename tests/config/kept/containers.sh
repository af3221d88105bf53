#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
TAG=${TAG:-1.20}
FLINK_PROPERTIES="jobmanager.rpc.address: jm
heartbeat.timeout: 20 s"
docker run -d --env FLINK_PROPERTIES="$FLINK_PROPERTIES" "flink:$TAG" jobmanager
docker run -d -e FLINK_PROPERTIES="$FLINK_PROPERTIES" "flink:$TAG" taskmanager
