#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""For generated jobs, no advised timeout clearly adds lost work after a JobManager pause.

    RECOUP=PROGRAM every_pause.py JOBS [FIRST-SEED]

Each job gets timeouts from `sweep --vary` and from `advise`. The advice is then simulated with and
without those, on other seeds, at every whole second up to the longest pause.
"""
import collections
import math
import pathlib
import random
import statistics
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path += [str(ROOT / 'bench'), str(ROOT / 'tests' / 'advisor')]

from generated_jobs import generate_case  # noqa: E402 - found through the line above
from user import User  # noqa: E402

SESSION = 'high-availability.zookeeper.client.session-timeout'
RECOVERY = 'execution.batch.job-recovery.previous-worker.recovery.timeout'
# The failure after which a short timeout gains, and the range of its values in seconds.
TIMEOUTS = {'heartbeat.timeout': ('taskmanager-node-loss', range(15, 41)),
            SESSION: ('crash', range(10, 36)), RECOVERY: ('node-loss', range(5, 21))}
CLEAR_SHARE = 0.05


def sweep(user, draw, longest):
    """Returns the lines to paste, and those of them that are timeouts."""
    other = SESSION if 'zookeeper' in user.read('config.yaml') else RECOVERY
    key = draw.choice(['heartbeat.timeout', 'heartbeat.timeout', other])
    failure, seconds = TIMEOUTS[key]
    values = ','.join(f'{value}s' for value in sorted(draw.sample(seconds, 2)))
    user.run('sweep', 'job.yaml', f'--vary={key}={values}', f'--failure={failure}', longest,
             '--runs=20', '--db=study.db', '--exit-zero')
    lines = user.json('recommend', 'study.db')['lines']
    return lines, [line for line in lines if line['rule'] == 'TUNING']


def advise(user, _draw, longest):
    lines = user.json('advise', 'job.yaml', longest, '--runs=2')['lines']
    return lines, [line for line in lines if line['rule'] == 'TIMEOUTS']


def lost_work(user, lines, pause_s, runs):
    (user.folder / 'runs.db').unlink(missing_ok=True)
    user.run('run', 'job.yaml', '--failure=pause', f'--longest-pause={pause_s}s', f'--runs={runs}',
             f'--seed={1000 * pause_s + runs}', '--invariants=off', '-j1', '--db=runs.db',
             *(f'--set=config.{line["key"]}={line["value"]}' for line in lines), codes=(0, 1))
    return [row[0] for row in user.sql('runs.db', 'SELECT job_lost_work_ns FROM run ORDER BY seed')]


def adds_lost_work(user, lines, timeouts, pause_s):
    """Among so many pauses, some rise by chance. A rise must therefore be clear in new runs."""
    others = [line for line in lines if line not in timeouts]
    for runs, errors in (40, 0), (320, 2):
        after = lost_work(user, lines, pause_s, runs)
        if not any(after):
            return False
        before = lost_work(user, others, pause_s, runs)
        changes = [new - old for new, old in zip(after, before, strict=True)]
        if statistics.mean(changes) <= max(CLEAR_SHARE * statistics.mean(before),
                                           errors * statistics.stdev(changes) / math.sqrt(runs)):
            return False
    return True


def check(seed, route, user):
    """Returns whether a timeout is advised, and whether it does harm."""
    draw = random.Random(f'pause {seed}')
    # A lost minute is a clear gain only in a short job. A committer would hold most advice back.
    job, config = generate_case(2 * seed, scale=0.1)
    longest_s = draw.choice([5, 10, 20, 30, 45, 60])
    user.write('job.yaml', job + 'master: {standby: true}\n' * (draw.random() < 0.7))
    user.write('config.yaml', config)
    lines, timeouts = route(user, draw, f'--longest-pause={longest_s}s')
    harmful = [pause_s for pause_s in range(1, longest_s + 1)
               if timeouts and adds_lost_work(user, lines, timeouts, pause_s)]
    print(f'job {seed}, {route.__name__}, up to {longest_s} s:',
          ', '.join(f'{line["key"]} {line["value"]}' for line in timeouts) or 'no timeout',
          f'ADDS LOST WORK at {harmful} s' if harmful else '', flush=True)
    return bool(timeouts), bool(harmful)


def main():
    first = int(sys.argv[2]) if len(sys.argv) > 2 else 1
    advised, harmed = collections.Counter(), collections.Counter()
    for seed in range(first, first + int(sys.argv[1])):
        for route in sweep, advise:
            with tempfile.TemporaryDirectory() as folder:
                is_advised, is_harmed = check(seed, route, User(folder))
            advised[route.__name__] += is_advised
            harmed[route.__name__] += is_harmed
    for name, count in advised.items():
        print(f'{name}: timeouts for {count} jobs, harmful in {harmed[name]}')
    return 1 if any(harmed.values()) or not all(advised.values()) else 0


if __name__ == '__main__':
    sys.exit(main())
