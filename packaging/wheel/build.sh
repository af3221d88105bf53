#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
#
#     build.sh ARCHIVE FOLDER
#
# Builds the wheel of a portable archive into FOLDER. pip downloads the build backend.
set -eu
root=$(CDPATH='' cd -- "$(dirname -- "$0")/../.." && pwd -P)
# The program is linked statically, so the oldest manylinux tag applies.
python3 -m pip wheel --quiet --disable-pip-version-check --no-deps --wheel-dir "$2" "$root" \
    --config-settings cmake.source-dir=packaging/wheel \
    --config-settings cmake.define.ARCHIVE="$(realpath -- "$1")" \
    --config-settings wheel.tags="py3-none-manylinux2014_$(uname -m)"
