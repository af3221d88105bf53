# SPDX-License-Identifier: GPL-3.0-or-later
#
# A composite action for GitHub: `uses: OWNER/recoup@VERSION`. See docs/ci.md.
name: recoup check
description: Runs Recoup scenarios against their baselines and reports the results in the job summary and as JUnit. The step fails unless every scenario passes.
inputs:
  paths:
    description: Scenarios, or folders with scenarios, separated by blanks.
    required: true
  runs:
    description: >-
      Repeats only this many runs of each baseline, which must be statistical. If empty, all runs
      are repeated.
    default: ''
  config:
    description: A Flink configuration to use instead of the scenarios' own.
    default: ''
  options:
    description: Options of `recoup check`, separated by blanks.
    default: ''
  toolchain:
    description: >-
      A folder into which micromamba installs GCC, CMake and Python if Recoup must be built. If
      empty, the build uses the tools on the PATH.
    default: ''
  junit:
    description: The file to write.
    default: recoup-junit.xml
  artifact:
    description: >-
      The name under which that file is uploaded. Each use in a workflow run, such as each job of a
      matrix, needs its own. If empty, nothing is uploaded (GitHub Enterprise Server needs that).
    default: recoup-junit
runs:
  using: composite
  steps:
    - shell: sh
      env:
        PATHS: ${{ inputs.paths }}
        RUNS: ${{ inputs.runs }}
        CONFIG: ${{ inputs.config }}
        OPTIONS: ${{ inputs.options }}
        TOOLCHAIN: ${{ inputs.toolchain }}
        JUNIT: ${{ inputs.junit }}
      run: '"$GITHUB_ACTION_PATH/scripts/ci-check" ${TOOLCHAIN:+--toolchain "$TOOLCHAIN"} --junit "$JUNIT" ${RUNS:+--runs "$RUNS"} ${CONFIG:+--config "$CONFIG"} $OPTIONS $PATHS'
    - if: always() && inputs.artifact != ''
      uses: actions/upload-artifact@v7
      with:
        name: ${{ inputs.artifact }}
        path: ${{ inputs.junit }}
