# SPDX-License-Identifier: GPL-3.0-or-later
"""What each kind of blind campaign varies: its jobs, their settings and their failures."""
import dataclasses
import random
from collections.abc import Callable, Mapping, Sequence

from blind import Record
from jobs import JOBS

CLUSTERS = 6  # at once, of the jobs that sleep
Options = dict[str, 'str | None']  # changes of the advised configuration; None removes an option
Draw = Callable[[random.Random, str, float], list['Case']]

PAUSE = 'execution.batch.job-recovery.snapshot.min-pause'
FLUSH = 'job-event.store.write-buffer.flush-interval'
SESSION = 'high-availability.zookeeper.client.session-timeout'
RECOVERY = 'execution.batch.job-recovery.previous-worker.recovery.timeout'
NO_RESTART: Options = dict.fromkeys(f'restart-strategy.{key}' for key in (
    'type', 'exponential-delay.attempts-before-reset-backoff', 'exponential-delay.initial-backoff'))


@dataclasses.dataclass(frozen=True)
class Case:
    """A run. The settings of one `family` meet the same failures, so they can be ranked."""

    setting: str
    options: Options
    failures: list[Record]
    family: str = ''


@dataclasses.dataclass(frozen=True)
class Design:
    """`draw` returns the cases of a job from its name and duration."""

    versions: dict[str, str]  # Flink's version for each job
    sizes: dict[str, float]
    minimum_s: float  # of a job in a published campaign
    draw: Draw
    setup: Record = dataclasses.field(default_factory=dict)
    needs_root: bool = False


def draw_failures(generator: random.Random, job: str, kinds: Sequence[str], duration_s: float,
                  **more: float) -> list[Record]:
    """One failure in each equal part of the job, at a random time of that part."""
    return [{'type': kind, 'worker': generator.randrange(JOBS[job].workers), **more,
             'at_s': round((part + generator.uniform(0.1, 0.9)) / len(kinds) * duration_s, 3)}
            for part, kind in enumerate(kinds)]


def family(name: str, settings: Mapping[str, Options], runs: Sequence[list[Record]]) -> list[Case]:
    return [Case(f'{name}, {setting}', options, failures, name)
            for setting, options in settings.items() for failures in runs]


def singly(failures: Sequence[Record]) -> list[list[Record]]:
    return [[one] for one in failures]


PAUSES = ('0 s', '1 min', '3 min')
# The failures in each further run of a job, which has the advised configuration.
ADVISED = (('worker-lost',), ('worker-lost',), ('drained',), ('drained',),
           ('worker-lost', 'killed'), ('killed', 'worker-lost'))


def draw_pauses(generator: random.Random, job: str, duration_s: float) -> list[Case]:
    crashes = draw_failures(generator, job, ['killed'] * 6, duration_s)
    return ([Case(pause, {PAUSE: pause}, [crash]) for pause in PAUSES for crash in crashes]
            + [Case('advised', {}, draw_failures(generator, job, kinds, duration_s))
               for kinds in ADVISED])


def aimed(setting: str, options: Options, kind: str, *places: tuple[int, float],
          **more: float) -> list[Case]:
    """A failure at each place, which is the index of a stage and its finished share."""
    return [Case(setting, options, [{'type': kind, 'worker': 0, 'stage': stage, 'finished': share,
                                     **more}]) for stage, share in places]


KEEPS_HOOKS: Options = {**NO_RESTART, 'env.java.opts.jobmanager': None}
SHORT_TIMER: Options = {**NO_RESTART, PAUSE: None, 'taskmanager.registration.timeout': '1 min'}
# Runs without one of the fixes. Recoup expects most of them to end badly.
HARMFUL = {
    'small-sensors': [
        *aimed('TaskManager loss, no restart strategy', NO_RESTART, 'worker-lost', (2, 0.4)),
        *aimed('shutdown, no -Xrs or restart strategy', KEEPS_HOOKS, 'stopped', (1, 0.5)),
        *aimed('early crash, registration 1 min', SHORT_TIMER, 'killed', (0, 0.05)),
        *aimed('crash among commits, default pause', {PAUSE: None}, 'killed', (4, 0.7), (4, 0.8),
               (4, 0.9)),
        *aimed('TaskManager loss among commits', {}, 'worker-lost', (4, 0.8))],
    'small-tolls': [
        *aimed('TaskManager loss, no restart strategy', NO_RESTART, 'worker-lost', (3, 0.3)),
        *aimed('TaskManager loss, one restart',
               {**NO_RESTART, 'restart-strategy.type': 'fixed-delay'}, 'worker-lost', (2, 0.5)),
        *aimed('shutdown, no -Xrs or restart strategy', KEEPS_HOOKS, 'stopped', (2, 0.5)),
        *aimed('early crash, registration 1 min', SHORT_TIMER, 'killed', (0, 0.05)),
        *aimed('crash early in a stage, flush 2 min', {FLUSH: '2 min'}, 'killed', (2, 0.05),
               (3, 0.05), (4, 0.05)),
        *aimed('pause of 110 s', {}, 'paused', (2, 0.3), (3, 0.5), for_s=110)]}
# The advice can change any timeout, so each family resets those that it compares.
DEFAULTS: Options = dict.fromkeys((SESSION, RECOVERY, 'heartbeat.timeout', 'heartbeat.interval'))
FLUSHES: dict[str, Options] = {f'flush {interval}': {**DEFAULTS, FLUSH: interval}
                               for interval in ('100 ms', '5 s', '30 s')}
STORAGE_FAULT_S, CRASH_AFTER_S = 20, 45


def draw_settings(generator: random.Random, job: str, duration_s: float) -> list[Case]:
    def failures(kind: str, count: int, **more: float) -> list[list[Record]]:
        # A failure in the last tenth could come after the job's end, and would not be scored.
        return singly(draw_failures(generator, job, [kind] * count, 0.9 * duration_s, **more))

    def then_crash(kind: str) -> list[list[Record]]:
        return [[fault, {'type': 'killed', 'worker': 0, 'at_s': fault['at_s'] + CRASH_AFTER_S}]
                for fault in draw_failures(generator, job, [kind] * 2,
                                           0.9 * duration_s - CRASH_AFTER_S, for_s=STORAGE_FAULT_S)]

    if JOBS[job].computes:
        return [*family('crash', {name: FLUSHES[name] for name in ('flush 100 ms', 'flush 30 s')},
                        failures('killed', 2)),
                *family('TaskManager loss', {'advised': {}}, failures('worker-lost', 2)),
                *family('drain', {'advised': {}}, failures('drained', 2))]
    session: dict[str, Options] = {'session 10 s': {**DEFAULTS, FLUSH: '100 ms', SESSION: '10 s'}}
    heartbeat: Options = {**DEFAULTS, 'heartbeat.timeout': '10 s', 'heartbeat.interval': '2 s'}
    return [*family('crash', {**FLUSHES, **session}, failures('killed', 3)),
            *family('pause of 13 s', {'default timeouts': DEFAULTS, 'heartbeat 10 s': heartbeat,
                                      **session}, failures('paused', 2, for_s=13)),
            *family('node loss', {'default timeouts': DEFAULTS,
                                  'recovery 5 s': {**DEFAULTS, RECOVERY: '5 s'}},
                    failures('node-lost', 2)),
            *family('full disk', {'then a crash': {}}, then_crash('storage-full')),
            *family('stall', {'then a crash': {}}, then_crash('storage-frozen')),
            *HARMFUL[job]]


DESIGNS = {
    'pauses': Design({'sensors': '1.20.5', 'tolls': '2.3.0'}, {'sensors': 1, 'tolls': 1}, 600,
                     draw_pauses, {'pauses': PAUSES}),
    'settings': Design({'small-sensors': '2.3.0', 'small-tolls': '1.20.5', 'shipping': '1.20.5'},
                       {'small-sensors': 0.1, 'small-tolls': 0.15, 'shipping': 1}, 60,
                       draw_settings, needs_root=True)}


def draw_cases(design: Design, seed: int, durations_s: dict[str, float]) -> list[tuple[str, Case]]:
    """All runs with their jobs. The random order spreads changes of the load over the settings."""
    generator = random.Random(seed)
    cases = [(job, case) for job, duration_s in sorted(durations_s.items())
             for case in design.draw(generator, job, duration_s)]
    generator.shuffle(cases)
    return cases
