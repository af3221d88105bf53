#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which files the linters look at, and a check of the list of those that they leave alone.

    files.py ROOT [--update]

old-files.txt names the sources that are older than the linters, by their names of today. A file
that was moved takes its line along; one that was removed loses it. Where git knows the commit
that the list was made from, nothing else may be added to it. --update mends the list.
"""
import argparse
import os
import subprocess
import sys

HERE = os.path.dirname(os.path.abspath(__file__))
sys.path.insert(0, os.path.join(HERE, '..', 'tidy'))
from source import tracked_files  # noqa: E402

LIST = os.path.join(HERE, 'old-files.txt')
# The last commit that moved and renamed so much that git cannot follow files across it.
BEFORE = 'a24b1a96'
HEAD = '''# Sources that are older than the linters, which leave them alone, one a line.
# After a move or removal: tests/checks/lint/files.py --update .
'''


def git(root, *arguments):
    """What git prints, or None where it fails: no git, no repository, no such commit."""
    try:
        return subprocess.run(['git', '-c', 'safe.directory=*', '-C', root, *arguments],
                              check=True, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL,
                              text=True).stdout
    except (OSError, subprocess.CalledProcessError):
        return None


def first_line(root, name):
    with open(os.path.join(root, name), 'rb') as stream:
        return stream.readline(200)


def is_python(root, name):
    line = b'' if name.endswith('.py') else first_line(root, name)
    return name.endswith(('.py', '.pyi')) or line.startswith(b'#!') and b'python' in line


def is_shell(root, name):
    line = b'' if name.endswith('.sh') else first_line(root, name)
    return name.endswith('.sh') or line.startswith((b'#!/bin/sh', b'#!/bin/bash'))


def is_c(_, name):
    return name.endswith(('.c', '.h'))


def old_files():
    with open(LIST, encoding='utf-8') as stream:
        return [line.rstrip('\n') for line in stream if not line.startswith('#')]


def new_files(root):
    old = set(old_files())
    return [name for name in tracked_files(root) if name not in old]


def old_by_history(root):
    """The files that BEFORE lists, by their names of today; None where the history is absent."""
    listed = git(root, 'show', f'{BEFORE}:tests/checks/lint/old-files.txt')
    # Git's default of 50% takes a moved header that has since grown for a new file.
    moves = git(root, 'diff', '-M40%', '-l0', '--diff-filter=R', '--name-status', BEFORE)
    if listed is None or moves is None:
        return None
    moved = dict(line.split('\t')[1:] for line in moves.splitlines())
    old = {moved.get(name, name) for name in listed.splitlines()}
    return [name for name in tracked_files(root) if name in old]


def faults(root, listed):
    present = set(tracked_files(root))
    for name in listed:
        if name not in present:
            yield '%s is listed, but absent: moved or removed' % name
    if listed != sorted(set(listed)):
        yield 'the list is not sorted, or names a file twice'
    known = old_by_history(root)
    for name in set(listed) & present - set(known or listed):
        yield '%s is newer than the linters: take its line out and mend what they find' % name


def main():
    parser = argparse.ArgumentParser(description='Check the list of old files.')
    parser.add_argument('root')
    parser.add_argument('--update', action='store_true')
    arguments = parser.parse_args()
    if arguments.update:
        known = old_by_history(arguments.root)
        if known is None:
            print('git does not know commit %s here: a whole clone is needed' % BEFORE)
            return 1
        with open(LIST, 'w', encoding='utf-8') as stream:
            stream.write(HEAD + ''.join(name + '\n' for name in known))
    found = sorted(faults(arguments.root, old_files()))
    for fault in found:
        print('tests/checks/lint/old-files.txt: ' + fault)
    print('%d old files, %d faults; tests/checks/lint/files.py --update mends the list'
          % (len(old_files()), len(found)))
    return 1 if found else 0


if __name__ == '__main__':
    sys.exit(main())
