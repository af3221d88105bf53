#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""What users run, beside another version of the program.

    beside.py --recoup build/bench/recoup --beside PROGRAM [--rounds 9] [--quick]

Sweeps, many runs of one job, curves, single runs up to a million subtasks, and looks into them. The
two programs take turns; JSON tells the medians of their processor time and of its ratio within a
round: how many times as fast as PROGRAM this one is. Sources hand their splits out in a fixed
order, which all versions know.
"""
import argparse
import json
import os
import statistics
import subprocess
import sys
import tempfile
from typing import NamedTuple

HEAD = """version: 1
name: bench
profile: flink-1.20
config: {execution.batch.job-recovery.enabled: true}
"""
TWO_STAGES = HEAD + """job:
  stages:
    - name: scan
      parallelism: 500
      duration: {lognormal: {median: 10 s, sigma: 0.4}}
      source: {splits: 500, split-state: 100 b, batch-snapshot: true%(fixed)s}
    - {name: join, parallelism: 500, inputs: [{from: scan}], duration: 10 s}
cluster: {workers: 25, slots: 8}
faults: [{at: 60%%, kill: master}]
"""
NIGHTLY = HEAD + """preset: kubernetes
job:
  stages:
    - name: orders
      parallelism: 400
      duration: {lognormal: {median: 90 s, sigma: 0.5}}
      output: 256 mb
      source: {splits: 4000, batch-snapshot: true%(fixed)s}
    - name: items
      parallelism: 800
      duration: {lognormal: {median: 120 s, sigma: 0.5}}
      output: 256 mb
      source: {splits: 8000, batch-snapshot: false%(fixed)s}
    - name: join
      parallelism: 300
      duration: {lognormal: {median: 5 min, sigma: 0.6}}
      output: 512 mb
      inputs: [{from: orders}, {from: items}]
    - {name: sums, parallelism: 100, duration: 4 min, inputs: [{from: join}]}
cluster: {workers: 20, slots: 8}
storage: s3
faults: [{at: 50%%, kill: master}]
"""
SWEEP = """version: 1
name: bench
about: How fast are sweeps?
scenario: two-stages.yaml
axes:
  - {path: storage, values: [hdfs, gcs]}
replications: %d
"""


def chain(subtasks: int, crash: bool) -> str:
    """Ten stages in a row."""
    stage = ('    - {name: s%d, parallelism: %d, output: 64 mb,'
             ' duration: {lognormal: {median: 10 s, sigma: 0.4}}%s}\n')
    rows = [stage % (i, subtasks // 10, ', inputs: [{from: s%d}]' % (i - 1) if i > 0 else '')
            for i in range(10)]
    faults = 'faults: [{at: 50%, kill: master}]\n' if crash else ''
    return (HEAD + 'job:\n  stages:\n' + ''.join(rows) +
            'cluster: {workers: 100, slots: 8}\nstorage: hdfs\n' + faults)


class Case(NamedTuple):
    """One thing that users do."""
    name: str
    arguments: list[str]


def cases(quick: bool) -> list[Case]:
    """All of them; of --quick only the small ones, smaller."""
    found = [
        Case('sweep of runs with 1,000 subtasks', ['sweep', 'sweep.yaml', '--db', 'bench.db',
                                                   '-j', '2']),
        Case('nightly job, many seeds', ['run', 'nightly.yaml', '--runs', '2' if quick else '60',
                                         '-j', '1']),
        Case('curve of the nightly job', ['curve', 'nightly.yaml', '--points',
                                          '3' if quick else '60', '-j', '1', '--format', 'json']),
        Case('advice for the nightly job, with rates',
             ['advise', 'nightly.yaml', '--runs', '2' if quick else '40', '--rate', 'killed=0.5',
              '--rate', 'drained=1', '--rate', 'worker-lost=3']),
    ]
    for subtasks in (10000,) if quick else (100000, 1000000):
        for kind in ('whole', 'crash'):
            name = '%s-%d.yaml' % (kind, subtasks)
            found.append(Case('%s of %s subtasks' % (
                {'whole': 'one run', 'crash': 'run with a crash'}[kind], format(subtasks, ',')),
                ['run', name]))
    name = 'crash-%d.yaml' % (10000 if quick else 100000)
    return [*found, Case('why work was lost', ['explain', name, '--lost', 's4']),
            Case('where two runs part', ['diff', name, name, '--set-b', 'cluster.slots=9'])]


class Program:
    """A program with a folder in which it finds its files."""

    def __init__(self, path: str, folder: str, quick: bool) -> None:
        self.path = os.path.abspath(path)
        self.folder = folder
        os.mkdir(folder)
        self.write_jobs(', assignment: fixed')
        if self.call(['run', 'two-stages.yaml'])[1] == 2:
            self.write_jobs('')  # an older one knows no other order
        self.write('sweep.yaml', SWEEP % (2 if quick else 200))
        for subtasks in (10000,) if quick else (100000, 1000000):
            self.write('whole-%d.yaml' % subtasks, chain(subtasks, False))
            self.write('crash-%d.yaml' % subtasks, chain(subtasks, True))

    def write(self, name: str, text: str) -> None:
        """A file of the folder."""
        with open(os.path.join(self.folder, name), 'w', encoding='ascii') as stream:
            stream.write(text)

    def write_jobs(self, fixed: str) -> None:
        """The jobs that have sources."""
        self.write('two-stages.yaml', TWO_STAGES % {'fixed': fixed})
        self.write('nightly.yaml', NIGHTLY % {'fixed': fixed})

    def call(self, arguments: list[str]) -> tuple[float, int]:
        """Seconds of processor time, those of its workers included, and the exit code."""
        database = os.path.join(self.folder, 'bench.db')
        if os.path.exists(database):
            os.remove(database)
        process = subprocess.Popen([self.path, *arguments], cwd=self.folder,
                                   stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        return usage.ru_utime + usage.ru_stime, process.returncode

    def seconds(self, case: Case) -> float:
        """The same where the exit code may say that something was found, but not that it failed."""
        seconds, code = self.call(case.arguments)
        if code not in (0, 1):
            raise SystemExit('%s %s: exit code %d' % (self.path, ' '.join(case.arguments), code))
        return seconds


def compare(case: Case, ours: Program, theirs: Program, rounds: int) -> dict[str, object]:
    """Each round begins with the other program."""
    pairs = []
    for i in range(rounds):
        if i % 2 == 0:
            mine = ours.seconds(case)
            pairs.append((mine, theirs.seconds(case)))
        else:
            other = theirs.seconds(case)
            pairs.append((ours.seconds(case), other))
    return {'case': case.name,
            'seconds': round(statistics.median(mine for mine, _ in pairs), 4),
            'beside_seconds': round(statistics.median(other for _, other in pairs), 4),
            'times_as_fast': round(statistics.median(other / mine for mine, other in pairs), 2)}


def main() -> int:
    """The whole."""
    parser = argparse.ArgumentParser(description=__doc__.split('\n')[0])
    parser.add_argument('--recoup', required=True)
    parser.add_argument('--beside', required=True, metavar='PROGRAM')
    parser.add_argument('--rounds', type=int, default=9)
    parser.add_argument('--quick', action='store_true')
    arguments = parser.parse_args()
    rounds = 1 if arguments.quick else arguments.rounds
    with tempfile.TemporaryDirectory() as folder:
        ours = Program(arguments.recoup, os.path.join(folder, 'ours'), arguments.quick)
        theirs = Program(arguments.beside, os.path.join(folder, 'beside'), arguments.quick)
        found = [compare(case, ours, theirs, rounds) for case in cases(arguments.quick)]
    print(json.dumps({'benchmark': 'beside', 'rounds': rounds, 'results': found}, indent=1))
    return 0


if __name__ == '__main__':
    sys.exit(main())
