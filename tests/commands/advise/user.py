# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs recoup in a folder, and edits files by following the screen of `advise` literally."""
import contextlib
import json
import os
import pathlib
import re
import sqlite3
import subprocess
import sys
import tempfile

sys.path.append(str(pathlib.Path(__file__).resolve().parents[3] / 'validation' / 'flink'))

from paste import join_steps, paste, without_comments  # noqa: E402 - found through the line above

RECOUP = os.path.abspath(os.environ['RECOUP'])
FULL = os.environ.get('RECOUP_FULL_SAMPLES') == '1'


def sample(cases, size):
    """The first cases, or all of them under `scripts/test --full`."""
    return cases if FULL else cases[:size]


class User:
    def __init__(self, folder):
        self.folder = pathlib.Path(folder)

    def write(self, name, text):
        (self.folder / name).write_text(text)
        return name

    def read(self, name):
        return (self.folder / name).read_text()

    def run(self, *arguments, codes=(0,)):
        done = subprocess.run([RECOUP, *map(str, arguments)], cwd=self.folder, encoding='utf-8',
                              env={**os.environ, 'LC_ALL': 'C.UTF-8'},
                              capture_output=True, check=False)
        assert done.returncode in codes, f'{arguments}: {done.stdout}{done.stderr}'
        return done

    def json(self, *arguments):
        return json.loads(self.run(*arguments, '--format', 'json', codes=(0, 1, 4)).stdout)

    def sql(self, database, query):
        with contextlib.closing(sqlite3.connect(self.folder / database)) as connection, connection:
            return connection.execute(query).fetchall()

    def lint(self, name, *overlays):
        """The findings that are not suppressed, by rule."""
        result = self.json('lint', '--config', name, *(f'--overlay={each}' for each in overlays))
        findings = result['configurations'][0]['findings']
        return {each['rule']: each for each in findings if each['accepted_until'] is None}

    def paste(self, screen, name):
        """Makes the edits that the screen asks for in the file `name`, with values of its own for
        the placeholders.

        Returns overrides for the options that go to the cluster's config.yaml."""
        files, unseen = paste(screen.replace('YOUR-', 'MINE-'), {name: self.read(name)})
        options = dict(line.split(': ', 1) for line in unseen.splitlines())
        if name == 'config.json':  # the REST response then shows the options
            options = {each['key']: each['value'] for each in json.loads(files[name])} | options
            self.write(name, json.dumps([{'key': k, 'value': v} for k, v in options.items()]))
            return []
        self.write(name, files[name])
        return [f'--set=config.{key}={value}' for key, value in options.items()]

    @staticmethod
    def job_options(screen):
        """The options that the screen asks to set for the batch job alone, as overrides."""
        snippet = re.search(r'^Set for each batch job alone .*:\n((?:.+\n)+)', screen,
                            re.MULTILINE)
        return ['--set=config.' + line.replace(': ', '=', 1)
                for line in without_comments(snippet[1] if snippet else '').splitlines()]


def plan_of(screen):
    """The paragraphs of a screen that say what to change, with the rules and their costs."""
    return [paragraph.rstrip('\n') for paragraph in join_steps(screen).split('\n\n')
            if re.match(r'(Add|Replace|Change|Create|Set|Also set) .*:\n|Why  ', paragraph)]


def check_seeds(check):
    """Calls check(seed, user) for the arguments COUNT [FIRST-SEED], and returns the exit code."""
    cases, first = int(sys.argv[1]), int(sys.argv[2]) if len(sys.argv) > 2 else 0
    failures = 0
    for seed in range(first, first + cases):
        with tempfile.TemporaryDirectory() as folder:
            try:
                check(seed, User(folder))
            except AssertionError as error:
                failures += 1
                print(f'seed {seed}: {error}', flush=True)
    print(f'{cases} cases, {failures} failed')
    return 1 if failures else 0
