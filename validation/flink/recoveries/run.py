#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tests the job recovery of a Flink version, and compares it with Recoup's.

Each program runs without a failure, and then with crashes of its JobManager. Each such run has a
control, which repeats it without job recovery. The same command resumes after an interruption.
The exit code is 1 if Flink and Recoup differ or a program did not run, and 2 after an error.
"""
import argparse
import contextlib
import dataclasses
import pathlib
import random
import re
import signal
import sys
import tempfile
from collections.abc import Sequence

sys.dont_write_bytecode = True
sys.path.insert(1, str(pathlib.Path(__file__).resolve().parents[1]))

import install  # noqa: E402
import programs  # noqa: E402
import recording  # noqa: E402
import scoring  # noqa: E402
from blind import Record  # noqa: E402
from plan import read_config  # noqa: E402
from programs import FEATURES, Program  # noqa: E402
from services import Services  # noqa: E402
from session import Run, Session  # noqa: E402
from simulator import SimulationError  # noqa: E402

RECOVERY = 'execution.batch.job-recovery'
JOBS_PER_CRASH = 26


class Search:
    """The runs of one Flink version. Their folders hold all state."""

    def __init__(self, flink: install.Flink) -> None:
        self.flink = flink
        self.folder = flink.folder / 'recoveries'
        self.cleanup = contextlib.ExitStack()
        self.session: Session | None = None
        programs.write_numbers(self.folder / 'input')

    def close(self) -> None:
        self.cleanup.close()
        self.session = None

    def start(self, options: dict[str, str], needs_connectors: bool) -> Session:
        work = pathlib.Path(tempfile.mkdtemp(prefix='cluster-', dir=self.folder))
        services = self.cleanup.enter_context(contextlib.closing(Services(self.flink, work)))
        session = Session(read_config(scoring.HERE / 'config.yaml') | options, work, services)
        self.cleanup.callback(session.close)
        if needs_connectors:
            session.add_connectors()
        session.start()
        return session

    def execute(self, title: str, runs: Sequence[Run], options: dict[str, str]) -> None:
        pending = sorted((run for run in runs if not (run.folder / 'run.json').exists()),
                         key=lambda run: len(run.tickets))
        for first in range(0, len(pending), JOBS_PER_CRASH):
            print(f'{title}: {len(runs) - len(pending) + first} of {len(runs)} done', flush=True)
            self.session = self.session or self.start(
                options, any('CREATE CATALOG' in run.text for run in runs))
            self.session.execute(pending[first:first + JOBS_PER_CRASH])

    def obstacle(self, program: Program) -> str | None:
        """Why the run without a failure is not a reference."""
        reference = self.folder / program.name
        result = recording.result_of(reference, reference)
        if scoring.outcome_of(result) != 'finished':
            return f'{result["client_error"] or result["state"]}, even without a failure'
        if program.operator not in ' '.join(recording.vertex_names(reference).values()):
            return f'its plan has no {program.operator}'
        return None if result['rows'] else 'it has no rows to compare'

    def crashes(self, program: Program) -> list[Run]:
        if self.obstacle(program):
            return []
        reference = self.folder / program.name
        widths = recording.read_run(reference)['parallelisms']
        if program.operator:
            aims = [([widths[vertex] // 2], [other for other in widths if other != vertex])
                    for vertex in recording.vertex_names(reference)]
        else:
            draw, total = random.Random(program.name), sum(widths.values())
            first, second = draw.randrange(total), draw.randrange(total)
            again = [draw.randrange(total - second)] if draw.random() < 0.5 else []
            aims = [([first], []), ([second, *again], [])]
        return [Run(self.folder / f'{program.name}+{number}', program.text, *aim)
                for number, aim in enumerate(aims, 1)]

    def run(self, chosen: Sequence[Program]) -> None:
        for pause in sorted({program.pause for program in chosen}):
            group = [program for program in chosen if program.pause == pause]
            options = {f'{RECOVERY}.snapshot.min-pause': pause}
            self.execute(f'Without a failure, snapshot pause {pause}',
                         [Run(self.folder / one.name, one.text) for one in group], options)
            self.execute(f'With crashes, snapshot pause {pause}',
                         [run for one in group for run in self.crashes(one)], options)
            self.close()
        controls = [dataclasses.replace(run, folder=run.folder.with_suffix('.off'))
                    for one in chosen for run in self.crashes(one)]
        self.execute('Without job recovery', controls, {f'{RECOVERY}.enabled': 'false'})

    def records(self, recoup: pathlib.Path, program: Program) -> list[Record]:
        records: list[Record] = []
        reference = self.folder / program.name
        for run in self.crashes(program):
            if len(recording.read_run(run.folder)['phases']) < 2:
                print(f'{run.folder.name}: not scored, because it ended before its crash')
                continue
            records.append({'flink': self.flink.version, 'run': run.folder.name,
                            'feature': program.feature,
                            **recording.record_of(recoup, run.folder, reference)})
            if run.folder.with_suffix('.off').exists():
                records[-1]['control'] = recording.control_of(
                    recoup, run.folder.with_suffix('.off'), reference)
        return records


def select(word: str) -> list[Program]:
    if word == 'features' or word in FEATURES:
        return [one for one in FEATURES.values() if word in ('features', one.name)]
    if found := re.fullmatch(r'([gq])([1-9]\d{0,8})(?:-(\d{1,9}))?', word):
        numbers = range(int(found[2]), int(found[3] or found[2]) + 1)
        if numbers and (found[1] == 'g' or numbers[-1] <= 99):
            return list(map(programs.generated if found[1] == 'g' else programs.tpcds, numbers))
    raise RuntimeError(f'{word!r} is not a program; see --help')


def report(title: str, scores: Sequence[scoring.Score]) -> None:
    print(f'{len(scores)} {title}: {sum(one.has_same_outcome for one in scores)} have the same '
          f'outcome in Recoup, and {sum(one.has_same_reruns for one in scores)} the same reruns.')
    for one in scores:
        if 'control' in one.record and one.real_outcome != 'finished':
            print(f'{one.name}: {one.real_outcome} ({one.cause or "not simulated"}), '
                  f'{one.record["missing"]} rows missing and {one.record["extra"]} extra; '
                  f'without job recovery: {scoring.outcome_of(one.record["control"])}')
        if one.difference():
            print(f'{one.name} DIFFERS: {one.difference()}')


def compare(recoup: pathlib.Path, records: Sequence[Record]) -> bool:
    """Replays and reports the records and their controls. Returns whether all agree."""
    scores = scoring.score_all(recoup, records)
    controls = scoring.score_all(recoup, scoring.controls_of(records))
    report('recoveries', scores)
    report('controls', controls)
    return not any(one.difference() for one in scores + controls)


def parse_arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('flink', metavar='VERSION', help='such as 2.3.0')
    parser.add_argument('programs', nargs='*', default=['features', 'g1-30', 'q1-10'],
                        metavar='PROGRAM',
                        help='seeds of generated jobs (g7, g1-30), TPC-DS queries (q1-99), '
                             f'"features", or one of them: {", ".join(FEATURES)}; '
                             'the default is features g1-30 q1-10')
    parser.add_argument('--recoup', type=pathlib.Path, metavar='FILE', help='the simulator',
                        default=install.BUILD.parent / 'release' / 'recoup')
    arguments = parser.parse_args()
    if not re.fullmatch(r'\d+\.\d+\.\d+', arguments.flink):
        parser.error('VERSION must have three numbers, such as 2.3.0')
    if not arguments.recoup.is_file():
        parser.error(f'{arguments.recoup} does not exist; build it with scripts/run')
    return arguments


def main() -> int:
    arguments = parse_arguments()
    recoup = arguments.recoup.resolve()
    chosen = list(dict.fromkeys(one for word in arguments.programs for one in select(word)))
    with contextlib.closing(Search(install.Flink(arguments.flink))) as search:
        search.run(chosen)
    records = [record for program in chosen for record in search.records(recoup, program)]
    scoring.store(search.folder / 'records.jsonl.gz', records)
    agrees = compare(recoup, records)
    skipped = [program for program in chosen if search.obstacle(program)]
    for program in skipped:
        print(f'{program.name} was NOT RUN with a crash: {search.obstacle(program)}')
    print(f'The records are in {search.folder / "records.jsonl.gz"}')
    return 1 if skipped or not agrees else 0


if __name__ == '__main__':
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        print('Interrupted. The same command resumes.', file=sys.stderr)
        sys.exit(130)
    except (RuntimeError, SimulationError) as error:
        print(f'run.py: {error}', file=sys.stderr)
        sys.exit(2)
