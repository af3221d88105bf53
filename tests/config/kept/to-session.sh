#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# The session runs already: what its processes have read cannot be changed here.
flink run --target yarn-session -Dyarn.application.id=application_17_1 \
  -Dexecution.batch.job-recovery.enabled=true -Dparallelism.default=64 job.jar
