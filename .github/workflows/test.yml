# SPDX-License-Identifier: GPL-3.0-or-later
# The two commands of the README, in a fresh clone on Debian 12.
name: test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  debian-12:
    runs-on: ubuntu-24.04
    container:
      image: debian:12
      # Tests kill processes, and without an init process nothing reaps their children.
      options: --init
    timeout-minutes: 30
    steps:
      # Without git, the next step downloads an archive instead of cloning.
      - name: Install git
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - name: Trust the clone, which belongs to the runner's user
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: scripts/run
      - run: scripts/test
