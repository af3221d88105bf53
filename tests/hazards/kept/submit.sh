#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
flink run-application -t yarn-application -Dyarn.application.name=reports \
    -Dhigh-availability.type=zookeeper -Dhigh-availability.storageDir=hdfs:///ha \
    -Dexecution.batch.job-recovery.enabled=true -Drestart-strategy.type=fixed-delay reports.jar
