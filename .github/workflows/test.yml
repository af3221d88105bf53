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
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
          # The history shows which files predate the linters.
          fetch-depth: 0
      - name: Trust the clone, which belongs to the runner's user
        run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      # Debian's compiler, CMake, Python, Node.js and Java are too old.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - name: Install the build tools
        run: |
          micromamba create -qy -p /opt/gcc -c conda-forge gcc_impl_linux-64=16 gxx_impl_linux-64=16
          micromamba create -qy -p /opt/tools -c conda-forge \
            cmake=4.4 python=3.15 pip nodejs=26 openjdk=25 maven
          # With Debian's headers and libraries instead of those of conda-forge.
          for name in cc gcc g++; do
            printf '#!/bin/sh\nexec /opt/gcc/bin/x86_64-conda-linux-gnu-%s --sysroot=/ "$@"\n' \
              "$name" >"/usr/local/bin/$name"
            chmod +x "/usr/local/bin/$name"
          done
          for name in gcc-ar gcc-nm gcc-ranlib; do
            ln -s "/opt/gcc/bin/x86_64-conda-linux-gnu-$name" "/usr/local/bin/$name"
          done
          for name in cmake cpack ctest python3 node npm java; do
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
