#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the advice of two programs on generated jobs.

    advice_quality.py PROGRAM PREVIOUS JOBS FIRST-SEED [-j N] [--brief]

Each answer is pasted into its job, and PROGRAM simulates the result under every failure type, on
seeds that neither advice has seen. validation/advice.md describes the criteria. The exit code is 1
if one is missed. Those about the means are tested only with at least ten jobs of a kind.
--brief takes half the time. It omits the sweeps, the answers with --accept and the CI.
"""
import argparse
import json
import math
import pathlib
import re
import statistics
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any, NamedTuple

sys.path.append(str(pathlib.Path(__file__).resolve().parents[1] / 'tests' / 'commands' / 'sweep'))

from paste_jobs import KINDS, Job, draw_small_job  # noqa: E402 - found through the line above

TYPES = ('crash', 'shutdown', 'node-loss', 'drain', 'taskmanager-loss', 'pause',
         'taskmanager-node-loss')
RUNS = 200
UNSEEN_SEED = 55_001
SEEDS = 5
TUNED = ('snapshot.min-pause', 'flush-interval', 'write-buffer.size')
LEFT_OUT = ('wrong-output', 'slows-job', 'harmful-tuning', 'not-compared')  # before step 2
SAME_ANSWER = 135 / 150
SILENT_RISE = 0.06
SUSPECT_RISE = 0.03  # a larger one is measured again, with more runs
MORE_RUNS = 1000
ACCEPT = ('--accept', 'SINK-TWICE')
POINT = 0.01
JOBS_FOR_MEANS = 10
SWEEP = """version: 1
name: file
scenario: job.yaml
failure: crash
fixes: advised
axes: [{path: min-pause, values: [%s]}]
"""
# The advice cannot know these addresses, and writes nothing until the owner has set them.
CONFIG = """execution.runtime-mode: BATCH
high-availability.type: NONE
high-availability.storageDir: %s/ha
high-availability.zookeeper.quorum: zk:2181
"""
STORAGES = {'hdfs': 'hdfs://', 'nfs': 'file:///mnt', 's3': 's3://bucket'}


class Figures(NamedTuple):
    """Of one failure type, or means over them."""
    failed: float
    wrong: float
    silent: float  # finished with wrong output
    lost_ns: float
    faultless_ns: float


class Result(NamedTuple):
    kind: str
    has_defaults: bool
    written: Figures
    previous: Figures
    new: Figures
    accepted: Figures  # with --accept
    accepted_before: Figures  # likewise, by the previous program
    silent_rise: float  # the largest under one failure type
    choices: list[str]  # by seed
    has_same_answer: bool  # the same fixes and the same question on all seeds
    routes_agree: bool
    must_decide: bool
    excess: float  # over the limits of the first two steps
    red_commands: list[str]  # of the CI after each choice
    is_unchanged: bool  # both programs give the same options


class Program(NamedTuple):
    path: str
    folder: pathlib.Path

    def run(self, *words: object) -> 'subprocess.CompletedProcess[str]':
        done = subprocess.run([self.path, *map(str, words)], cwd=self.folder, capture_output=True,
                              text=True, check=False)
        if done.returncode not in (0, 1, 4):
            sys.exit(f'{words}: {done.stderr}')
        return done

    def advise(self, *words: object) -> Any:
        return json.loads(self.run('advise', 'job.yaml', *words, '-j1', '--format=json').stdout)

    def sweep(self, database: str, name: str, *words: object) -> Any:
        self.run('advise', *words, '--db', database, '-j1')
        return json.loads(self.run('recommend', database, '--sweep', name, '--format=json').stdout)

    def summarize(self, runs: int, *words: object) -> Any:
        text = self.run('run', *words, '--runs', runs, '--seed', UNSEEN_SEED, '-j1',
                        '--invariants=off', '--format=json').stdout
        # Parsing the single runs would take longer than making them.
        return json.JSONDecoder().raw_decode(text, text.index('{"runs":'))[0]


# --- one job -------------------------------------------------------------------------------------

def options_of(answer: Any) -> dict[str, str]:
    return {line['key']: json.dumps(line['value']) for line in answer['lines']}


def fixes_of(answer: Any) -> dict[str, str]:
    return {key: value for key, value in options_of(answer).items() if not key.endswith(TUNED)}


def chosen_row(answer: Any) -> Any:
    return next(row for row in answer['choices'] if row['verdict'] in ('recommended', 'best'))


def simulate(program: Program, text: str, failure: str, runs: int = RUNS) -> Figures:
    (program.folder / 'pasted.yaml').write_text(text)
    summary = program.summarize(runs, 'pasted.yaml', '--failure', failure)
    outcomes, metrics = summary['outcomes'], summary['metrics']
    return Figures((outcomes['failed'] + outcomes['hung']) / runs,
                   summary['wrong_output'] / runs, outcomes['wrong-output'] / runs,
                   metrics['lost_work_ns']['mean'], metrics['faultless_makespan_ns']['mean'])


def find_silent_rise(program: Program, cells: dict[str, dict[str, Figures]], written: str,
                     advised: str) -> float:
    """The largest under one failure type. `cells` has the figures of both texts by type."""
    def measure(failure: str) -> float:
        rise = cells[advised][failure].silent - cells[written][failure].silent
        if rise <= SUSPECT_RISE:
            return rise
        return (simulate(program, advised, failure, MORE_RUNS).silent
                - simulate(program, written, failure, MORE_RUNS).silent)

    return max(map(measure, cells[written]))


def mean_of(cells: list[Figures]) -> Figures:
    return Figures(*map(statistics.fmean, zip(*cells, strict=True)))


def least_wrong_output(answers: list[Any]) -> float:
    """Of the choices that pass the first step, as a mean over the tables of these answers."""
    return statistics.fmean(
        min(row['wrong_output_ppm'] for row in answer['choices'] if row['verdict'] not in LEFT_OUT)
        for answer in answers) / 1e6


def find_excess(written: Figures, new: Figures, least_wrong: float) -> float:
    return max(new.faultless_ns / written.faultless_ns - 1.05,
               new.wrong - 1.25 * least_wrong - POINT)


def follow_into_ci(program: Program, job: Job) -> Iterator[str]:
    """Follows the screen of each choice, and yields the commands of a CI that do not pass."""
    storage = next(uri for name, uri in STORAGES.items() if f'profile: {name}' in job.body)
    choices: list[list[str]] = [[], [*ACCEPT]]
    for number, words in enumerate(choices):
        project = Program(program.path, program.folder / f'choice-{number}')
        project.folder.mkdir()
        (project.folder / 'job.yaml').write_text(job.body + 'config-file: config.yaml\n')
        (project.folder / 'config.yaml').write_text(CONFIG % storage)
        screen = project.run('advise', 'job.yaml', *words, '-j1').stdout
        project.run('advise', 'job.yaml', *words, '-j1', '--write')
        for name, lines in re.findall(r'(?:pass|failures),\sadd\sto\s(\S+):\n((?:.+\n)+)', screen):
            with (project.folder / name).open('a') as file:
                file.write(lines)
        for command in (['lint'], ['bless', '--why=First', '-j1'], ['check', '-j1']):
            if project.run(*command, 'job.yaml').returncode != 0:
                yield ' '.join([command[0], *words])


def compare(seed: int, program: Program, previous: Program, is_brief: bool) -> Result:
    job = draw_small_job(seed)
    has_defaults = job.options['high-availability.type'] == 'NONE'
    (program.folder / 'job.yaml').write_text(job.text())
    (program.folder / 'file.yaml').write_text(SWEEP % job.pauses)
    answer, *others = [program.advise('--seed', each) for each in range(1, SEEDS + 1)]
    routes = [] if is_brief else [
        program.sweep('job.db', 'job', 'job.yaml'),
        program.sweep('job-2.db', 'job', 'job.yaml', f'--vary=min-pause={job.pauses}'),
        program.sweep('job-3.db', 'file', 'file.yaml')]
    answers = [previous.advise('--seed', 1), answer]
    has_choice = job.kind != KINDS[0] and not is_brief
    answers += [each.advise(*ACCEPT) for each in (previous, program)] if has_choice else answers
    texts = [job.text(), *(job.text(options_of(each)) for each in answers)]
    cells = {text: {failure: simulate(program, text, failure)
                    for failure in TYPES + ('scenario',) * job.has_faults} for text in set(texts)}
    written, old, new, accepted_before, accepted = (mean_of(list(cells[text].values()))
                                                    for text in texts)
    must_decide = answer['decide'] is not None
    return Result(
        job.kind, has_defaults, written, old, new, accepted, accepted_before,
        find_silent_rise(program, cells, texts[0], texts[2]),
        [chosen_row(each)['row'] for each in (answer, *others)],
        all(fixes_of(each) == fixes_of(answer) and (each['decide'] is not None) == must_decide
            for each in others),
        all(fixes_of(each) == fixes_of(answer) for each in routes),
        must_decide,
        find_excess(written, new, least_wrong_output(others)),
        list(follow_into_ci(program, job)) if has_defaults and has_choice else [],
        options_of(answers[0]) == options_of(answer))


# --- all jobs ------------------------------------------------------------------------------------

def interval(values: list[float]) -> tuple[float, float]:
    """The mean, and half the width of its 95% confidence interval."""
    return statistics.fmean(values), 2 * statistics.stdev(values) / math.sqrt(len(values))


def lost_ratio(figures: Figures, base: Figures) -> float:
    """As a logarithm, so that a short job counts as much as a long one."""
    return math.log(max(figures.lost_ns, 1) / max(base.lost_ns, 1))


def print_means(results: list[Result]) -> None:
    print('| Options | Sink | Jobs | Failed runs, % | Wrong output, % | Finished with it, % '
          '| Lost work, % |\n|---|---|--:|--:|--:|--:|--:|')
    for has_defaults, options in (False, 'High availability'), (True, "Flink's defaults"):
        for kind in KINDS:
            group = [each for each in results if each[:2] == (kind, has_defaults)]
            if not group:
                continue
            columns = [[getattr(each, name) for each in group]
                       for name in ('written', 'previous', 'new')]
            cells = [' / '.join(f'{100 * statistics.fmean(row[i] for row in column):.1f}'
                                for column in columns) for i in range(3)]
            lost = [statistics.fmean(map(lost_ratio, column, columns[0])) for column in columns]
            cells.append(' / '.join(f'{100 * math.exp(each):.0f}' for each in lost))
            print('|', ' | '.join([options, kind.capitalize(), str(len(group)), *cells]), '|')


def judge_sinks(results: list[Result]) -> Iterator[tuple[bool, str]]:
    group = [each for each in results if each.kind != KINDS[0]]
    if len(group) < JOBS_FOR_MEANS:
        return
    for name, unit, changes in (
            ('failed runs', ' points', [each.new.failed - each.previous.failed for each in group]),
            ('silently wrong runs', ' points',
             [each.new.silent - each.previous.silent for each in group]),
            ('lost work', '%', [lost_ratio(each.new, each.previous) for each in group])):
        mean, error = interval(changes)
        yield mean < 0, f'with a sink, {name} change by {100 * mean:+.1f} ± {100 * error:.1f}{unit}'


def judge_accepted(results: list[Result]) -> Iterator[tuple[bool, str]]:
    for kind in KINDS:
        group = [each for each in results if each.kind == kind]
        if len(group) < JOBS_FOR_MEANS:
            continue
        for name, unit, changes in (
                ('failed runs', ' points', [each.accepted.failed - each.accepted_before.failed
                                            for each in group]),
                ('lost work', '%', [lost_ratio(each.accepted, each.accepted_before)
                                    for each in group])):
            mean, error = interval(changes)
            change = f'{100 * mean:+.1f} ± {100 * error:.1f}{unit}'
            yield mean - error <= 0, f'{kind}, with accepted duplicates: {name} change by {change}'


def judge(results: dict[int, Result], is_brief: bool) -> Iterator[tuple[bool, str]]:
    """Yields whether each criterion is met, and its figures."""
    yield from judge_sinks(list(results.values()))
    yield from () if is_brief else judge_accepted(list(results.values()))
    further = () if is_brief else (
        ('a choice fails the CI', lambda each: each.red_commands),
        ('other fixes on another route', lambda each: not each.routes_agree))
    for text, missed in (
            ("with Flink's defaults, neither fixes nor a decision",
             lambda each: each.has_defaults and each.choices[0] in ('current', 'as-written')
             and not each.must_decide),
            ('worse options without a sink',
             lambda each: each.kind == KINDS[0] and (
                 each.new.failed > each.previous.failed + POINT
                 or each.new.lost_ns > 1.1 * each.previous.lost_ns)),
            ('more silently wrong runs without consent',
             lambda each: each.silent_rise > SILENT_RISE),
            ('over a point above a limit', lambda each: each.excess > POINT),
            *further):
        seeds = [seed for seed, each in results.items() if missed(each)]
        yield not seeds, f'{text}: {len(seeds)} jobs {seeds or ""}'
    n_stable = sum(each.has_same_answer for each in results.values())
    yield (n_stable >= math.floor(SAME_ANSWER * len(results)),
           f'the same fixes and the same question on {SEEDS} seeds: {n_stable} jobs')


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument('program')
    parser.add_argument('previous')
    parser.add_argument('jobs', type=int)
    parser.add_argument('first_seed', type=int)
    parser.add_argument('-j', type=int, default=1, help='jobs to compare at a time')
    parser.add_argument('--brief', action='store_true')
    arguments = parser.parse_args()

    def compare_one(seed: int) -> Result:
        with tempfile.TemporaryDirectory() as name:
            result = compare(seed, Program(arguments.program, pathlib.Path(name)),
                             Program(arguments.previous, pathlib.Path(name)), arguments.brief)
        print(f'{seed} {json.dumps(result)}', file=sys.stderr, flush=True)
        return result

    seeds = range(arguments.first_seed, arguments.first_seed + arguments.jobs)
    with ThreadPoolExecutor(arguments.j) as pool:
        results = dict(zip(seeds, pool.map(compare_one, seeds), strict=True))
    print('As written / previous / new:')
    print_means(list(results.values()))
    print(f'Largest excess over a limit: {max(each.excess for each in results.values()):.1%}')
    print(f'Asked to decide: {sum(each.must_decide for each in results.values())} jobs')
    print('Largest rise of silently wrong runs: '
          f'{max(each.silent_rise for each in results.values()):.1%}')
    print('Other options than before, without a sink:',
          [seed for seed, each in results.items()
           if each.kind == KINDS[0] and not each.is_unchanged])
    criteria = list(judge(results, arguments.brief))
    for is_met, text in criteria:
        print('Met:   ' if is_met else 'Missed:', text)
    return 0 if all(is_met for is_met, _ in criteria) else 1


if __name__ == '__main__':
    sys.exit(main())
