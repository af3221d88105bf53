#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The CPU time of each command, on the examples and on two sizes of job.

Each job runs as it is, with a FileSink, and with speculative execution.

    commands.py PROGRAM [PREVIOUS] [--subtasks 700 7000] [--only COMMAND]...

Every command runs once, with one process. With PREVIOUS, the programs take turns, and the ratio is
in parentheses. The lines `python` run PROGRAM through this checkout's Python module, including the
interpreter's start. Prints two Markdown tables, and each time to standard error as it is measured.
"""
import argparse
import os
import pathlib
import shlex
import subprocess
import sys
import tempfile

MODULE = pathlib.Path(__file__).resolve().parents[1] / 'python'
JOB = '''version: 1
name: job
profile: flink-1.20
cluster: {{workers: {workers}, slots: 4}}
storage: hdfs
faults: [{{at: 70%, kill: jobmanager}}]
config: {{high-availability.type: zookeeper,
         execution.batch.job-recovery.enabled: true{more}}}
job:
  fixed-parallelism: true
  stages:
    - {{name: scan, parallelism: {scan}, duration: {{lognormal: {{median: 2 min, sigma: 0.5}}}},
       source: {{connector: filesystem, splits: {splits}}}}}
    - {{name: write, parallelism: {write}, duration: {{lognormal: {{median: 1 min, sigma: 0.4}}}},
       inputs: [scan]}}
    - {{name: last, parallelism: {write}, duration: 250 ms{sink},
       inputs: [{{from: write, exchange: pointwise}}]}}
'''
VARIANTS = {'': ('', ''), ', FileSink': (', sink: filesystem', ''),
            ', speculation': ('', ', execution.batch.speculative.enabled: true')}
ACCEPTED = '# recoup: allow SINK-TWICE until 2099-01-01, bless needs it\n'
# Later commands read what earlier ones have stored.
COMMANDS = {
    'lint': 'lint job.yaml',
    'run': 'run job.yaml --store-out events',
    'run --runs': 'run job.yaml --runs 200 --failure crash -j 1',
    'explain': 'explain job.yaml',
    'diff': 'diff job.yaml job.yaml --set-b min-pause=1min',
    'store': 'store verify events',
    'curve': 'curve job.yaml -j 1',
    'fuzz': 'fuzz job.yaml --runs 20 -o found -j 1',
    'advise': 'advise job.yaml -j 1',
    'sweep': 'sweep job.yaml -j 1 --db job.db',
    'sweep again': 'sweep job.yaml -j 1 --db job.db',
    'recommend': 'recommend job.db',
    'report': 'report job.db -o job.html',
    'merge': 'merge merged.db job.db',
    'bless': 'bless accepted.yaml --runs 200 --why First. -j 1',
    'check': 'check accepted.yaml -j 1'}
CALLS = {'python run': "run('job.yaml')",
         'python run --runs': "run('job.yaml', runs=200, failure='crash', j=1)",
         'python advise': "advise('job.yaml', j=1)",
         'python sweep': "sweep('job.yaml', 'python.db', jobs=1)"}
EXAMPLES = ('import revenue.json.gz --splits 48', 'postmortem crash', 'explore orders.yaml -j 1',
            'advise daily.yaml -j 1', 'sweep daily.yaml -j 1', 'sweep orders-grid.yaml -j 1')


def describe_job(subtasks: int, sink: str, more: str = '') -> str:
    return JOB.format(workers=subtasks // 35, scan=subtasks // 7, write=subtasks * 3 // 7,
                      splits=subtasks * 2, sink=sink, more=more)


def measure_cpu_s(command: list[str], folder: pathlib.Path, program: str) -> float:
    path = f'{os.path.dirname(program)}:{os.environ["PATH"]}'
    process = subprocess.Popen(command, cwd=folder, stdout=subprocess.DEVNULL,
                               stderr=subprocess.DEVNULL,
                               env={**os.environ, 'PATH': path, 'PYTHONPATH': str(MODULE)})
    _, status, usage = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    # A job without its fixes fails in some runs.
    if process.returncode not in ((0,) if command[0] == sys.executable else (0, 1, 4)):
        sys.exit(f'{shlex.join(command)}: exit code {process.returncode}')
    return float(usage.ru_utime + usage.ru_stime)


def measure(command: str, programs: list[str], folders: list[pathlib.Path]) -> str:
    if command in CALLS:
        call = [sys.executable, '-c', f'import recoup; recoup.{CALLS[command]}']
        times_s = [measure_cpu_s(call, folders[0], programs[0])]
    else:
        words = COMMANDS.get(command, command).split()
        times_s = [measure_cpu_s([program, *words], folder, program)
                   for program, folder in zip(programs, folders, strict=True)]
    cell = f'{times_s[0]:.3f}' + ''.join(f' ({times_s[0] / each:.2f})' for each in times_s[1:])
    print(f'{command}: {cell}', file=sys.stderr)
    return cell


def measure_examples(programs: list[str]) -> dict[str, str]:
    with tempfile.TemporaryDirectory() as root:
        folders = [pathlib.Path(root, str(i)) for i in range(len(programs))]
        for program, folder in zip(programs, folders, strict=True):
            subprocess.run([program, 'examples', folder], stdout=subprocess.DEVNULL, check=True)
        return {command: measure(command, programs, folders) for command in EXAMPLES}


def measure_job(text: str, programs: list[str], names: list[str]) -> dict[str, str]:
    with tempfile.TemporaryDirectory() as root:
        folders = [pathlib.Path(root, str(i)) for i in range(len(programs))]
        for folder in folders:
            folder.mkdir()
            (folder / 'job.yaml').write_text(text)
            (folder / 'accepted.yaml').write_text(text + ACCEPTED)
        return {name: measure(name, programs, folders) for name in names}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('program', help='a file named recoup')
    parser.add_argument('previous', nargs='?', help='the same of another release')
    parser.add_argument('--subtasks', type=int, nargs='+', default=[700, 7000])
    parser.add_argument('--only', action='append', choices=[*COMMANDS, *CALLS])
    arguments = parser.parse_args()
    programs = [os.path.abspath(path) for path in (arguments.program, arguments.previous) if path]
    names = arguments.only or [*COMMANDS, *CALLS]
    columns = {}
    for subtasks in arguments.subtasks:
        for title, (sink, more) in VARIANTS.items():
            text = describe_job(subtasks, sink, more)
            columns[f'{subtasks:,} subtasks{title}'] = measure_job(text, programs, names)
    print('| Command |', ' | '.join(columns), '|')
    print('|---|' + '--:|' * len(columns))
    for name in names:
        print(f'| `{name}` |', ' | '.join(cells[name] for cells in columns.values()), '|')
    if not arguments.only:
        print('\n| Command on the examples | CPU seconds |\n|---|--:|')
        for command, cell in measure_examples(programs).items():
            print(f'| `{command}` | {cell} |')


if __name__ == '__main__':
    main()
