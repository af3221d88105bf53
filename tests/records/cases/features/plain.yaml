# SPDX-License-Identifier: GPL-3.0-or-later
execution.target: yarn-application
execution.runtime-mode: BATCH
parallelism.default: 32
