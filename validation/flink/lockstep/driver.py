# SPDX-License-Identifier: GPL-3.0-or-later
"""Simulates runs, replays them on Flink, and reports how many agree."""
import collections
import dataclasses
import json
import math
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile
import textwrap
import time
from typing import Any

import install
from lockstep import generator
from lockstep.machine import Machine, Verdict

AGREED, DIFFERED, UNDECIDED = 0, 1, 4  # exit codes, as those of recoup
SIMULATED = (0, 1, 4)  # the exit codes of `recoup run` with a result
PROGRESS_S = 5
WIDTH = 80
KNOWN = json.loads(pathlib.Path(__file__).with_name('differences.json').read_text('utf-8'))
# The release that is replayed for a profile, unless the user names one.
RELEASES = {'flink-1.20': '1.20.6', 'flink-2.0': '2.0.2', 'flink-2.1': '2.1.3',
            'flink-2.2': '2.2.1', 'flink-2.3': '2.3.1', 'flink-2.4': '2.4.0'}
TOPICS = {'scheduling': 'scheduling', 'failures': 'the handling of a failure',
          'log': 'the event log', 'recovery': 'a recovery', 'output': 'the splits of a source',
          'speculation': 'speculative execution', 'end': 'the end of the job'}
OBSTACLES = {
    'policies': 'the profile hardened and the recoup.* policies do not exist in Flink',
    'engine': "the keys of `engine` describe another JobManager than Flink's",
    'shuffle': 'the replay has no remote or hybrid shuffle',
    'scheduler': 'the replay has no DataSet jobs and no pipelined exchanges',
    'cut-off': 'stop-at or events-max ended the simulation before the job could finish',
    'read-error': 'the storage failed while the event log was opened, read or deleted',
    'snapshot-failure': "a coordinator's snapshot failed",
    'deposed-writer': 'a deposed JobManager wrote further events',
    'race': 'a JobManager handled a failure while it lost its leadership'}


@dataclasses.dataclass(frozen=True)
class Request:
    """What to replay."""

    recoup: pathlib.Path
    scenario: str | None  # None: generated ones
    seeds: range
    failures: tuple[str, ...] = ()
    settings: tuple[str, ...] = ()
    accepts_known: bool = False  # the differences of differences.json leave the exit code at 0


@dataclasses.dataclass(frozen=True)
class Run:
    """One simulation, as the arguments of `recoup run`."""

    seed: int
    arguments: tuple[str, ...]
    generated: str | None = None  # the text of its scenario


def simulate(recoup: pathlib.Path, run: Run, *options: str) -> str:
    done = subprocess.run([recoup, 'run', *run.arguments, *options], input=run.generated or '',
                          text=True, capture_output=True, check=False)
    if done.returncode not in SIMULATED:
        raise RuntimeError(f'recoup run ends with exit code {done.returncode} for seed '
                           f'{run.seed}:\n{done.stderr.strip() or done.stdout.strip()}')
    return done.stdout


def list_runs(request: Request, release: str) -> list[Run]:
    settings = tuple(word for setting in request.settings for word in ('--set', setting))
    failures = [['--failure', name] for name in request.failures] or [[]]
    if request.scenario is None:
        return [Run(seed, ('-', *failure, *settings), json.dumps(generator.generate(seed, release)))
                for failure in failures for seed in request.seeds]
    return [Run(seed, (request.scenario, '--seed', str(seed), *failure, *settings))
            for failure in failures for seed in request.seeds]


def find_profile(request: Request) -> str:
    """The profile of the user's scenario."""
    answer = simulate(request.recoup, list_runs(request, '')[0], '--format', 'json')
    profile = str(json.loads(answer)['profile'])
    if profile not in RELEASES:
        raise RuntimeError(f'the scenario has the profile {profile}, which is no release of Flink; '
                           'add --set profile=flink-2.4, or the profile of your release')
    return profile


def default_release(request: Request) -> str:
    return RELEASES[find_profile(request) if request.scenario else 'flink-1.20']


def check_release(request: Request, name: str) -> str:
    """The release of the jars without a vendor's suffix. It must fit the scenario's profile."""
    match = re.match(r'(\d+\.\d+)(\.\d+)?', name)
    if match is None or f'flink-{match[1]}' not in RELEASES:
        raise RuntimeError(f'the jars are those of Flink {name}, but the replay needs a release '
                           'from 1.20 to 2.4')
    if request.scenario and (profile := find_profile(request)) != f'flink-{match[1]}':
        raise RuntimeError(f'the jars are those of Flink {name}, but the scenario has the profile '
                           f'{profile}; add --set profile=flink-{match[1]}')
    return match[1] + (match[2] or '.0')


def is_cut_off(job: dict[str, Any]) -> bool:
    """Whether a limit of the simulation has ended the run before the job could have finished."""
    return (job['cause'] is not None and job['cause']['event'] == 'limit-reached'
            and job['makespan_ns'] < (job['faultless_makespan_ns'] or math.inf))


def replay_one(recoup: pathlib.Path, run: Run, machine: Machine) -> Verdict:
    with tempfile.TemporaryDirectory(prefix='lockstep-') as folder:
        steps = pathlib.Path(folder) / 'steps'
        answer = simulate(recoup, run, '--steps', str(steps), '--invariants', 'off',
                          '--format', 'json')
        verdict = machine.replay(steps)
    if verdict.kind == 'same' and is_cut_off(json.loads(answer)['job']):
        return Verdict('unsupported', 'cut-off')
    return verdict


def replay_all(request: Request, machine: Machine) -> list[tuple[Run, Verdict]]:
    runs = list_runs(request, check_release(request, machine.release))
    results: list[tuple[Run, Verdict]] = []
    shown_s = time.monotonic()
    for run in runs:
        results.append((run, replay_one(request.recoup, run, machine)))
        if time.monotonic() - shown_s >= PROGRESS_S:
            shown_s = time.monotonic()
            others = sum(verdict.kind != 'same' for _, verdict in results)
            print(f'{len(results)} of {len(runs)} runs replayed, {others} without agreement',
                  file=sys.stderr)
    return results


def count(runs: int) -> str:
    return '1 run' if runs == 1 else f'{runs} runs'


def command_for(run: Run) -> str:
    """The command that shows a run. A generated scenario is saved for it."""
    arguments = list(run.arguments)
    if run.generated:
        path = install.BUILD / 'lockstep' / f'generated-{run.seed}.yaml'
        path.write_text(json.dumps(json.loads(run.generated), indent=1) + '\n', encoding='utf-8')
        arguments[0] = str(path)
    return shlex.join(['recoup', 'explain', *arguments])


def explain_first(results: list[tuple[Run, Verdict]], kind: str) -> None:
    found = [(run, verdict) for run, verdict in results if verdict.kind == kind]
    if not found:
        return
    run, verdict = found[0]
    what = {'different': 'unexplained difference', 'known': 'known difference'}.get(kind, kind)
    seeds = ', '.join(str(one.seed) for one, _ in found[:10]) + (', ...' * (len(found) > 10))
    print(f'\nThe first {what} is at {verdict.at_ns / 1e9:.3f} s, with seed {run.seed}:')
    print(f'  {verdict.message}\nShow that run: {command_for(run)}\nSeeds: {seeds}')


def report(results: list[tuple[Run, Verdict]], release: str, accepts_known: bool) -> int:
    """Prints the result, and returns the exit code."""
    tally = collections.Counter((verdict.kind, verdict.topic) for _, verdict in results)
    agreed = tally.pop(('same', ''), 0)
    print(f'{agreed} of {count(len(results))} agreed with Flink {release} in every decision.')
    for (kind, topic), runs in sorted(tally.items()):
        if kind == 'different':
            print(f'{count(runs)} differed in {TOPICS[topic]}.')
        elif kind == 'known':
            print(textwrap.fill(f'{count(runs)} had the known difference {topic}: {KNOWN[topic]}',
                                subsequent_indent='  ', width=WIDTH))
        elif kind == 'unsupported':
            print(f'{count(runs)} could not be replayed to the end: {OBSTACLES[topic]}.')
        else:
            print(f'{count(runs)} ended with an error in Flink or in the replay.')
    for kind in ('different', 'error', 'known'):
        explain_first(results, kind)
    kinds = {kind for kind, _ in tally} - ({'known'} if accepts_known else set())
    if kinds - {'unsupported'}:
        return DIFFERED
    return UNDECIDED if kinds else AGREED


def validate(request: Request, release: str | None, home: pathlib.Path | None) -> int:
    """Replays the runs on the jars in `home`, or else on those of a downloaded release."""
    home = home or install.Flink(release or default_release(request)).libraries
    with Machine(home, len(request.seeds)) as machine:
        return report(replay_all(request, machine), machine.release, request.accepts_known)
