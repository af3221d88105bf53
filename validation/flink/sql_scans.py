#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the scripts of tests/commands/advise/sql_scans.jsonl on Flink and checks their answers."""
import argparse
import contextlib
import json
import pathlib
import sys
import tempfile
from typing import Any

import install

STORED = install.HERE.parents[1] / 'tests' / 'commands' / 'advise' / 'sql_scans.jsonl'
ANSWERS = ('scans', 'lookups', 'jobs')


def observe(flink: install.Flink, scripts: list[str]) -> list[dict[str, Any]]:
    """For each script, either the answers or Flink's error."""
    # COMPILE PLAN writes into the working directory.
    with tempfile.TemporaryDirectory() as folder, contextlib.chdir(folder):
        given, result = pathlib.Path('scripts.json'), pathlib.Path('answers.json')
        given.write_text(json.dumps(scripts), encoding='utf-8')
        install.call('java', '-XX:TieredStopAtLevel=1', f'-Djava.io.tmpdir={folder}',
                     '--add-opens=java.base/java.util=ALL-UNNAMED',
                     '-cp', f'{flink.home}/lib/*:{flink.jar}', 'recoup.flink.SqlScans',
                     given, result)
        return list(json.loads(result.read_text(encoding='utf-8')))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--save', action='store_true', help='replace the stored answers')
    save = parser.parse_args().save
    cases = [json.loads(line) for line in STORED.read_text(encoding='utf-8').splitlines()]
    changed = 0
    for version in sorted({case['flink'] for case in cases}):
        chosen = [case for case in cases if case['flink'] == version]
        answers = observe(install.Flink(version), [case['script'] for case in chosen])
        for case, answer in zip(chosen, answers, strict=True):
            if 'error' in answer:
                sys.exit(f'{case["name"]} fails on Flink {version}: {answer["error"]}')
            if any(case.get(key) != answer[key] for key in ANSWERS):
                print(f'{case["name"]}: Flink {version} reports {answer}')
                changed += 1
            case.update({key: answer[key] for key in ANSWERS})
    if save:
        STORED.write_text(''.join(f'{json.dumps(case)}\n' for case in cases), encoding='utf-8')
    print(f'{changed} of {len(cases)} answers changed')
    return 1 if changed and not save else 0


if __name__ == '__main__':
    sys.exit(main())
