#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets config-parser-utils.sh, which Flink's Docker image runs, rewrite what --write has written.

    syntax_image.py RECOUP VERSION=FLINK_HOME...

This replaces the stored observations. `validate-flink --syntax` includes the check.
"""
import json
import os
import pathlib
import subprocess
import sys
import tempfile
from typing import Any

OBSERVATIONS = pathlib.Path(__file__).with_suffix('.json')
BASE = ('high-availability.type: zookeeper\nhigh-availability.zookeeper.quorum: zk:2181\n'
        'high-availability.storageDir: hdfs:///ha\n')
INPUTS = ('', 'env.java.opts: -Xss2m\n', 'env:\n  java:\n    opts: -Xss2m\n',
          'env.java.opts.all: -Xss2m\nrestart-strategy: none\n')
# It is not advised on, and shows that the script does lose a key below one with a value.
CONTROL = 'env.java.opts: -Xss2m\nenv.java.opts.jobmanager: -Xrs\n'


def flatten(text: str) -> dict[str, str]:
    """The options of a config.yaml that has only maps and values of one line."""
    options: dict[str, str] = {}
    parents: dict[int, str] = {}
    for line in text.splitlines():
        key, _, value = line.strip().partition(':')
        if key and not key.startswith('#'):
            indent = len(line) - len(line.lstrip())
            parents = {at: name for at, name in parents.items() if at < indent} | {indent: key}
            if value:
                options['.'.join(parents.values())] = value.strip(' \'"')
    return options


def written(program: pathlib.Path, text: str) -> str:
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder, 'config.yaml')
        path.write_text(text, encoding='utf-8')
        subprocess.run([program, 'advise', '--config', path, '--write'], check=True,
                       capture_output=True)
        return path.read_text(encoding='utf-8')


def rewritten(home: pathlib.Path, text: str) -> str:
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder, 'config.yaml')
        path.write_text(text, encoding='utf-8')
        subprocess.run(['bash', home / 'bin' / 'config-parser-utils.sh', folder, home / 'bin',
                        home / 'lib', '-Dblob.server.port=6124'], check=True, capture_output=True,
                       cwd=folder, env={'PATH': os.environ['PATH'], 'HOME': folder})
        return path.read_text(encoding='utf-8')


def lost(case: dict[str, Any]) -> list[str]:
    return [key for key, value in case['before'].items() if case['after'].get(key) != value]


def validate(program: pathlib.Path, homes: dict[str, pathlib.Path], saves: bool) -> bool:
    """Returns whether each release keeps all written options, and loses one of the control."""
    texts = {BASE + each: written(program, BASE + each) for each in INPUTS} | {CONTROL: CONTROL}
    cases = [{'flink': version, 'input': given, 'before': flatten(text),
              'after': flatten(rewritten(home, text))}
             for version, home in homes.items() for given, text in texts.items()]
    if saves:
        OBSERVATIONS.write_text('[' + ',\n'.join(map(json.dumps, cases)) + ']\n', encoding='utf-8')
    wrong = [case for case in cases if bool(lost(case)) != (case['input'] == CONTROL)]
    for case in wrong:
        print(f'Flink {case["flink"]} loses {lost(case)} of:\n{case["input"]}')
    print(f'config-parser-utils.sh: {len(cases) - len(wrong)} of {len(cases)} cases agree')
    return not wrong


if __name__ == '__main__':
    if len(sys.argv) < 3:
        sys.exit(__doc__)
    HOMES = {version: pathlib.Path(home).resolve()
             for version, _, home in (each.partition('=') for each in sys.argv[2:])}
    sys.exit(0 if validate(pathlib.Path(sys.argv[1]).resolve(), HOMES, True) else 1)
