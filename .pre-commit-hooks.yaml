# SPDX-License-Identifier: GPL-3.0-or-later
#
# For https://pre-commit.com: `recoup lint` over the YAML files of a commit. The
# program itself must be installed.
- id: recoup-lint
  name: recoup lint
  description: Checks Flink configurations, and Recoup scenarios and sweeps. Skips other files.
  entry: recoup lint --quiet
  language: system
  types: [yaml]
