#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the usual linter of a language over the project's new files.

    lint.py KIND ROOT [--build FOLDER]

KIND is python (flake8), types (mypy; tests need no types), shell (shellcheck), c (clang-tidy, with
the compile commands of FOLDER), javascript (eslint) or java (checkstyle, by Maven). New is what
old-files.txt does not name: these files are older than the checks. Exit 0: nothing found;
1: findings; 77: the tool is absent.
"""
import argparse
import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import files
from cache import Cache, expand_includes, options_of

HERE = os.path.dirname(os.path.abspath(__file__))
SKIPPED = 77
# Checks of clang-tidy that found nothing but what is right here.
LEFT_OUT = ('clang-analyzer-optin.*', 'clang-analyzer-security.insecureAPI.*',
            'bugprone-branch-clone', 'bugprone-narrowing-conversions',
            'bugprone-implicit-widening-of-multiplication-result',
            'bugprone-suspicious-missing-comma', 'bugprone-assignment-in-if-condition',
            'bugprone-float-loop-counter', 'bugprone-inc-dec-in-conditions',
            'bugprone-invalid-enum-default-initialization', 'bugprone-switch-missing-default-case',
            'bugprone-multi-level-implicit-pointer-conversion',
            'clang-analyzer-security.VAList')  # it does not know the va_start of C23
# The analyser does not know that a failed assertion of cmocka ends the test.
LEFT_OUT_OF_TESTS = ('clang-analyzer-core.NonNullParamChecker', 'clang-analyzer-unix.Stream',
                     'clang-analyzer-nullability.NullPassedToNonnull',
                     'clang-analyzer-security.ArrayBound',
                     'clang-analyzer-unix.StdCLibraryFunctions')


def run(command, root):
    """Exit code of the command and what it printed."""
    done = subprocess.run(command, cwd=root, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True, errors='replace')
    return done.returncode, done.stdout


def lint_python(root, names, _):
    config = os.path.join(HERE, 'flake8.ini')
    return [run(['flake8', '--config', config, *names], root)]


def lint_types(root, names, _):
    names = [name for name in names if not name.startswith('tests/')]
    if not names:
        return []
    # Nothing is left in the checkout: the cache would be, beside the configuration.
    command = ['mypy', '--config-file', os.path.join(HERE, 'mypy.ini'), '--cache-dir', os.devnull]
    packaged = [name for name in names if name.startswith('python/')]
    others = [name for name in names if not name.startswith('python/')]
    return [run(command + some, root) for some in (packaged, others) if some]


def lint_shell(root, names, _):
    return [run(['shellcheck', '--external-sources', '--source-path=SCRIPTDIR', *names], root)]


def commands_for_clang(build, folder):
    """Copies the build's commands into the folder, without what gcc alone knows. Returns them."""
    with open(os.path.join(build, 'compile_commands.json'), encoding='utf-8') as stream:
        # clang-tidy would check a file once for each target that has it.
        entries = list({entry['file']: entry for entry in json.load(stream)}.values())
    # A generated source is absent if its target was not built.
    entries = [entry for entry in entries if os.path.exists(entry['file'])]
    for entry in entries:
        entry['command'] = re.sub(r' (-m\w+-strategy=|-flto=|-ffat-lto-)\S+', '',
                                  entry['command'])
    with open(os.path.join(folder, 'compile_commands.json'), 'w', encoding='utf-8') as stream:
        json.dump(entries, stream)
    return entries


def lint_c(root, names, build):
    """Sources that this build compiles, and new headers where such a source includes them.

    No test builds everything with clang, so this also finds its warnings in all sources."""
    with tempfile.TemporaryDirectory() as folder:
        compiled = {os.path.realpath(entry['file']): entry
                    for entry in commands_for_clang(build, folder)}
        new = {os.path.realpath(os.path.join(root, name)) for name in names}
        cache = Cache(root)

        def check(path):
            entry, is_new = compiled[path], path in new
            return cache.check(lambda: inputs_of(entry, names, is_new),
                               lambda: check_source(entry, names if is_new else [], folder))

        with ThreadPoolExecutor(os.cpu_count()) as pool:
            results = list(pool.map(check, compiled))
        cache.remove_unused()
        print('%d of %d sources passed before' % (results.count([]), len(results)))
        return [result for some in results for result in some]


def inputs_of(entry, names, is_new):
    """The texts that decide the results of check_source, or None."""
    source = expand_includes(entry)
    if source is None:
        return None
    # Only the new files that this source includes count, or each added file would empty the cache.
    included = ''.join(set(re.findall(r'\n# 1 "(.*")', source)))
    checked = [name for name in names if is_new and os.path.basename(name) + '"' in included]
    settings = [Path(__file__), *(each / '.clang-tidy' for each in Path(entry['file']).parents)]
    return [source, entry['command'], *checked,
            *(path.read_text(encoding='utf-8') for path in settings if path.exists())]


def check_source(entry, names, build):
    """Runs clang, and clang-tidy for the lines of `names` if there are any."""
    warnings = run(['clang-22', '-fsyntax-only', '-Werror', *options_of(entry)], entry['directory'])
    return [warnings, run_clang_tidy(entry, names, build)] if names else [warnings]


def run_clang_tidy(entry, names, build):
    only = json.dumps([{'name': name} for name in names])
    is_test = Path(entry['file']).resolve().is_relative_to(Path(HERE).resolve().parents[1])
    left_out = LEFT_OUT + LEFT_OUT_OF_TESTS if is_test else LEFT_OUT
    command = ['clang-tidy-22', '--quiet',
               '--checks=' + ','.join('-' + check for check in left_out),
               '--line-filter=' + only, '-p', build]
    # The static analyser's deep mode would take longer than all tests together.
    command += ['--extra-arg=' + word
                for word in ('-Xclang', '-analyzer-config', '-Xclang',
                             'mode=shallow,max-inlinable-size=6,max-nodes=4000')]
    return run([*command, entry['file']], os.path.dirname(entry['file']))


def lint_javascript(root, names, _):
    config = os.path.join(HERE, 'eslint.config.cjs')
    return [run(['eslint', '--config', config, *names], root)]


def find_pom(root, name):
    folder = os.path.dirname(name)
    while folder and not os.path.exists(os.path.join(root, folder, 'pom.xml')):
        folder = os.path.dirname(folder)
    return os.path.join(folder, 'pom.xml')


def lint_java(root, names, _):
    """The pom above the files names the rules. Maven fetches checkstyle, once."""
    poms = {find_pom(root, name) for name in names}
    command = ['mvn', '-q', '-B', 'checkstyle:check', '-f']
    results = [run([*command, pom], root) for pom in sorted(poms)]
    if any(re.search('could not be resolved|Could not transfer', said) for _, said in results):
        print('checkstyle is not to be had through Maven')
        sys.exit(SKIPPED)
    return results


KINDS = {
    'python': ('flake8', files.is_python, lint_python),
    'types': ('mypy', files.is_python, lint_types),
    'shell': ('shellcheck', files.is_shell, lint_shell),
    'c': ('clang-tidy-22', files.is_c, lint_c),
    'javascript': ('eslint', lambda _, name: name.endswith('.js'), lint_javascript),
    'java': ('mvn', lambda _, name: name.endswith('.java'), lint_java),
}


def main():
    parser = argparse.ArgumentParser(description='Lint the new files of one language.')
    parser.add_argument('kind', choices=sorted(KINDS))
    parser.add_argument('root')
    parser.add_argument('--build')
    arguments = parser.parse_args()
    tool, belongs, lint = KINDS[arguments.kind]
    root = os.path.abspath(arguments.root)
    if shutil.which(tool) is None:
        print('%s is absent; run scripts/test --merge' % tool)
        return SKIPPED
    names = [name for name in files.new_files(root) if belongs(root, name)]
    results = lint(root, names, arguments.build) if names else []
    bad = [output for code, output in results if code != 0]
    print('\n'.join(bad))
    print('%s: %d new files, %s' % (tool, len(names), 'findings' if bad else 'no findings'))
    return 1 if bad else 0


if __name__ == '__main__':
    sys.exit(main())
