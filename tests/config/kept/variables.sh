#!/bin/bash
# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck disable=SC2030,SC2031,SC2034  # the assignments are meant to be lost
ON=false
ON=true ./smoke-test.sh
(cd /; export ON=true; (A=1); case "$A" in 1) B=2 ;; esac)
enable() { ON=true; }
function submit {
    for day in 1 2; do
        flink run -t yarn-per-job -p -1 -D execution.batch.job-recovery.enabled "$ON" a.jar "$day"
        ON=false
    done
}
enable && submit
jobmanager.sh start host -D heartbeat.timeout=60s
