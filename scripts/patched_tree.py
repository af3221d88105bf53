# SPDX-License-Identifier: GPL-3.0-or-later
"""Copies, patches and builds the source tree, for the scripts that plant bugs."""
import filecmp
import os
import re
import shutil
import subprocess
import sys

ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
sys.path.insert(0, os.path.join(ROOT, 'tests', 'checks', 'tidy'))
import source  # noqa: E402

FAILURE = re.compile(r'(?:Invariant (\w+) is violated|Unexplained failure: (.*?)\. Seen)'
                     r'.*?first in run (\d+)\.')


class Error(Exception):
    """The experiment cannot continue."""


def run(*command: str) -> str:
    """Returns the output of a command that must succeed."""
    done = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          check=False)
    if done.returncode != 0:
        raise Error(f'{" ".join(command)} failed:\n{done.stdout[-3000:]}')
    return done.stdout


def fuzz_failures(code: int, report: str) -> dict[str, int]:
    """Returns the first run of each unexplained failure in a report of `recoup fuzz`."""
    if code in (0, 1, 4):
        return {}
    section = report.partition('\nUNEXPLAINED:')[2].split('\n\n')[0]
    failures = FAILURE.findall(' '.join(section.split()))
    if code != 3 or not failures:
        raise Error(f'recoup fuzz exited with code {code}:\n{report}')
    return {invariant or message: int(first) for invariant, message, first in failures}


def check_failure(code: int, report: str) -> str:
    """Returns how `recoup check` has detected a change, or '' if it has passed."""
    if code == 0:
        return ''
    if violation := re.search(r'violations? of (\w+) \(no known cause\)', report):
        return violation[1]
    if 'assertion failed' in report:
        return 'assertion'
    if code == 2:
        raise Error(f'recoup check did not run:\n{report}')
    return 'baseline' if code == 1 else 'crash'


def read_header(patch: str) -> dict[str, str]:
    """Returns the `key: value` lines before the diff."""
    with open(patch, encoding='utf-8') as stream:
        header = stream.read().split('\n--- ', 1)[0]
    return dict(re.findall(r'^(\w+): (.*)$', header, re.MULTILINE))


def copy(tree: str, root: str = ROOT) -> None:
    """Mirrors the tracked files of `root` in `tree`, and leaves `tree`/build alone.

    Unchanged files keep their modification time.
    """
    names = set(source.tracked_files(root))
    for folder, folders, files in os.walk(tree):
        if folder == tree and 'build' in folders:
            folders.remove('build')
        for file in files:
            path = os.path.join(folder, file)
            if os.path.relpath(path, tree) not in names:
                os.remove(path)
    for name in names:
        original, target = os.path.join(root, name), os.path.join(tree, name)
        if not os.path.exists(target) or not filecmp.cmp(original, target, shallow=False):
            os.makedirs(os.path.dirname(target), exist_ok=True)
            shutil.copy(original, target)


def apply(tree: str, patch: str, *options: str) -> str:
    """Runs patch(1) in `tree`. Returns an error message, or '' on success."""
    done = subprocess.run(
        ['patch', '-p1', '--no-backup-if-mismatch', '-r', '-', '-s', '-f', *options, '-i', patch],
        cwd=tree, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, stdin=subprocess.DEVNULL,
        text=True, check=False)
    return '' if done.returncode == 0 else 'the patch does not apply: ' + done.stdout.strip()
