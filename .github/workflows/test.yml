# SPDX-License-Identifier: GPL-3.0-or-later
# The merge gate for every change, and the release tier every week, in a fresh clone on Debian 12.
name: test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 3 * * 1'

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  debian-12:
    runs-on: ubuntu-24.04
    container:
      image: debian:12
      # Tests kill processes, and without an init process nothing reaps their children.
      options: --init
    timeout-minutes: ${{ github.event_name == 'schedule' && 150 || 45 }}
    steps:
      # Without git, the next step downloads an archive instead of cloning.
      - name: Install git
        run: apt-get update && apt-get install -y --no-install-recommends bzip2 ca-certificates git
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # The history shows which files predate the linters.
          fetch-depth: 0
      - name: Trust the clone, which belongs to the runner's user
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # Debian's compiler, CMake, Python, Node.js and Java are too old.
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - name: Install the build tools
        run: |
          scripts/install-toolchain /opt nodejs=26 openjdk=25 maven
          ln -s /opt/bin/* /usr/local/bin
          for name in node npm java; do
            ln -s "/opt/tools/bin/$name" /usr/local/bin
          done
          # conda-forge has only Maven 3.9, which fetches the newer one.
          cd /opt
          tools/bin/mvn -q -B org.apache.maven.plugins:maven-dependency-plugin:3.6.1:copy \
            -DoutputDirectory=/opt -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin
          tar -xzf apache-maven-3.10.3-bin.tar.gz
          ln -s /opt/apache-maven-3.10.3/bin/mvn /usr/local/bin
      - name: Merge gate
        run: .ci/run
      - name: Release tier
        if: ${{ github.event_name == 'schedule' && !cancelled() }}
        run: scripts/test --all
