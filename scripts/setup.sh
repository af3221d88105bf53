# SPDX-License-Identifier: GPL-3.0-or-later
#
# Sourced by scripts/run and scripts/test: finds the project, installs what is missing, builds.
# POSIX sh. The caller has set -eu.

root=$(CDPATH='' cd -- "$(dirname -- "$0")/.." && pwd -P)
jobs=$(getconf _NPROCESSORS_ONLN 2>/dev/null || echo 2)
# Keeps the path of the checkout out of ccache's keys, so that clones share their objects.
export CCACHE_BASEDIR="$root" CCACHE_NOHASHDIR=1
# On a miss, ccache then reads the compiler's list of headers instead of preprocessing again.
export CCACHE_DEPEND=1
trap 'echo "Interrupted. Run the same command to continue." >&2; exit 130' INT
trap 'exit 143' TERM

say() {
    printf '%s\n' "$*" >&2
}

# missing_packages KIND...: names of the packages for these kinds that are not installed.
missing_packages() {
    for kind in "$@"; do
        sed -n "s/^\([a-z0-9][a-z0-9.+-]*\) $kind\$/\1/p" "$root/scripts/packages.txt"
    done | while read -r package; do
        status=$(dpkg-query -W -f '${Status}' "$package" 2>/dev/null || true)
        case $status in
        *' installed') ;;
        *) echo "$package" ;;
        esac
    done
}

# as_root COMMAND...: runs it as root, where that needs no password; else fails.
as_root() {
    if [ "$(id -u)" -eq 0 ]; then
        "$@"
    else
        sudo -n "$@"
    fi
}

# install_packages KIND...: installs what is missing, or says how and ends with exit code 2.
install_packages() {
    if ! command -v dpkg-query >/dev/null 2>&1; then
        say "This is not Debian. Install the equivalents of scripts/packages.txt yourself."
        return 0
    fi
    missing=$(missing_packages "$@" | tr '\n' ' ')
    missing=${missing% }
    [ -z "$missing" ] || install_missing
}

# install_one PACKAGE: the same for one that not everybody needs.
install_one() {
    missing=$1
    ! command -v dpkg-query >/dev/null 2>&1 ||
        dpkg-query -W -f '${Status}' "$missing" 2>/dev/null | grep -q ' installed$' ||
        install_missing
}

install_missing() {
    if [ "$(id -u)" -ne 0 ] && ! sudo -n true >/dev/null 2>&1; then
        say "Packages are missing, and installing them needs root. Run this and try again:"
        say ""
        say "    sudo apt-get update && sudo apt-get install -y --no-install-recommends $missing"
        exit 2
    fi
    say "installing: $missing"
    log=$(mktemp)
    # shellcheck disable=SC2086  # the names are words of their own
    if ! { as_root apt-get update && as_root env DEBIAN_FRONTEND=noninteractive \
        apt-get install -y --no-install-recommends $missing; } </dev/null >"$log" 2>&1; then
        tail -n 20 "$log" >&2
        rm -f "$log"
        say "installing failed; see above"
        exit 2
    fi
    rm -f "$log"
}

# require_tool COMMAND VERSION: ends with exit code 2 unless the command has at least that version.
require_tool() {
    found=$("$1" --version 2>/dev/null | head -n 1 | grep -oE '[0-9]+(\.[0-9]+)+') || true
    if [ "$(printf '%s\n' "$2" "${found:-0}" | sort -V | head -n 1)" != "$2" ]; then
        say "Recoup needs $1 $2 or later, but the PATH has ${found:-none}."
        exit 2
    fi
}

# install_tools: installs the linters and the tests' Python packages into build/tools, and puts them
# on the PATH. The copy of a list marks a complete installation.
install_tools() {
    tools=$root/build/tools
    require_tool node 26
    require_tool mvn 3.10
    if ! cmp -s "$root/scripts/requirements.txt" "$tools/requirements.txt" ||
        ! cmp -s "$root/scripts/package.json" "$tools/package.json" ||
        ! "$tools/bin/mypy" --version >/dev/null 2>&1; then
        say "installing scripts/requirements.txt and scripts/package.json into build/tools"
        python3 -m venv --clear "$tools" &&
            "$tools/bin/pip" install --quiet --requirement "$root/scripts/requirements.txt" &&
            cp "$root/scripts/package.json" "$tools" &&
            npm install --prefix "$tools" --loglevel error --no-audit --no-fund \
                --no-update-notifier >/dev/null &&
            cp "$root/scripts/requirements.txt" "$tools" || exit 2
    fi
    export PATH="$tools/bin:$tools/node_modules/.bin:$PATH" NODE_PATH="$tools/node_modules"
}

# progress: copies a build's output, and says every fifth of the way how far it is.
progress() {
    awk -v fifth=0 '{
        print
        fflush()
        if (match($0, /^\[ *[0-9]+%\]/)) {
            share = substr($0, 2) / 20
        } else if (match($0, /^\[[0-9]+\/[0-9]+\]/)) {
            split(substr($0, 2), part, /[\/\]]/)
            share = part[1] * 5 / part[2]
        }
        if (int(share) > fifth) {
            fifth = int(share)
            printf "  %d %%\n", 20 * fifth | "cat >&2"
            fflush("cat >&2")
        }
    }'
}

# compiler_launcher: prints "ccache", unless that is absent, disabled or cannot write its folder.
compiler_launcher() {
    if [ -z "${CCACHE_DISABLE+set}" ] && cache=$(ccache --get-config cache_dir 2>/dev/null) &&
        mkdir -p "$cache" 2>/dev/null && [ -w "$cache" ]; then
        echo ccache
    fi
}

# build NAME TARGETS OPTION...: configures and builds build/NAME, and shows the output only on
# failure. Spaces separate the TARGETS. A build folder of another place is made anew.
build() {
    name=$1
    targets=$2
    shift 2
    directory=$root/build/$name
    log=$root/build/$name.log
    require_tool cmake 4.4
    mkdir -p "$root/build"
    if [ -f "$directory/CMakeCache.txt" ] &&
        ! grep -qxF "CMAKE_HOME_DIRECTORY:INTERNAL=$root" "$directory/CMakeCache.txt"; then
        rm -rf "$directory"
    fi
    if [ ! -f "$directory/CMakeCache.txt" ] && command -v ninja >/dev/null 2>&1; then
        set -- -G Ninja "$@"
    fi
    # Unlike the environment variable, the option also changes a folder that is already configured.
    set -- -DCMAKE_C_COMPILER_LAUNCHER="$(compiler_launcher)" "$@"
    say "building build/$name"
    # shellcheck disable=SC2086  # the targets are words of their own
    if ! cmake -S "$root" -B "$directory" "$@" </dev/null >"$log" 2>&1 ||
        ! { cmake --build "$directory" --target $targets -j "$jobs" </dev/null 2>&1 ||
            echo "build failed"; } | progress >>"$log" || grep -qx "build failed" "$log"; then
        grep -Ev '^\[ *[0-9]+(/[0-9]+|%)\] ' "$log" | tail -n 60 >&2
        say "building build/$name failed; the whole log is build/$name.log"
        return 1
    fi
}

# build_program: builds build/release/recoup, the program for users.
build_program() {
    # Who builds the tests in this folder keeps them.
    tests=OFF
    ! grep -qsx 'RECOUP_TESTS:BOOL=ON' "$root/build/release/CMakeCache.txt" || tests=ON
    build release recoup -DCMAKE_BUILD_TYPE=Release -DRECOUP_TESTS=$tests -DRECOUP_BENCH=$tests
}
