# SPDX-License-Identifier: GPL-3.0-or-later
"""Applies patches to a copy of the source tree, for the scripts that plant bugs."""
import filecmp
import os
import re
import shutil
import subprocess
import sys

ROOT = os.path.dirname(os.path.dirname(os.path.abspath(__file__)))
sys.path.insert(0, os.path.join(ROOT, 'tests', 'tidy'))
import source  # noqa: E402


def read_header(patch: str) -> dict[str, str]:
    """Returns the `key: value` lines before the diff."""
    with open(patch, encoding='utf-8') as stream:
        header = stream.read().split('\n--- ', 1)[0]
    return dict(re.findall(r'^(\w+): (.*)$', header, re.MULTILINE))


def copy(tree: str) -> None:
    """Mirrors the tracked files in `tree`. Unchanged files keep their modification time."""
    names = set(source.tracked_files(ROOT))
    for folder, _, files in os.walk(tree):
        for file in files:
            path = os.path.join(folder, file)
            if os.path.relpath(path, tree) not in names:
                os.remove(path)
    for name in names:
        original, target = os.path.join(ROOT, name), os.path.join(tree, name)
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
