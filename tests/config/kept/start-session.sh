#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
kubernetes-session.sh -Dkubernetes.cluster-id=shared -Dhigh-availability.type=kubernetes
flink run -t kubernetes-session -Dkubernetes.cluster-id=shared job.jar
