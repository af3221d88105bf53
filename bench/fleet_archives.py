#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes archives as Flink's history server keeps them, of batch jobs that nobody ran.

    fleet_archives.py DIR [--jobs 1000] [--subtasks 1000] [--seed 1]

Each is a join of two scans with aggregates behind it. Sizes, times and the moment of a week at
which a job ran are drawn; an archive has the answers for jobs, vertices and subtasks.
"""
import argparse
import json
import os
import random
from typing import Any, Dict, List, Tuple

WEEK_MS = 7 * 24 * 3600 * 1000
ORIGIN_MS = 1_700_000_000_000
SLOTS = 4

# Name, share of the subtasks, inputs with how they are shipped.
STAGES: List[Tuple[str, float, List[Tuple[int, str]]]] = [
    ('Source: orders[1] -> Calc[2]', 0.4, []),
    ('Source: customers[3] -> Calc[4]', 0.1, []),
    ('HashJoin[5] -> LocalHashAggregate[6]', 0.3, [(0, 'HASH'), (1, 'HASH')]),
    ('HashAggregate[7]', 0.15, [(2, 'HASH')]),
    ('Sink: results[8]', 0.05, [(3, 'FORWARD')]),
]

Entry = Dict[str, str]


class Job:
    """One job: its stages run one after another, each in waves over the slots."""

    def __init__(self, number: int, subtasks: int, chance: random.Random) -> None:
        self.id = '%032x' % chance.getrandbits(128)
        self.chance = chance
        self.widths = [max(1, round(subtasks * share)) for _, share, _ in STAGES]
        self.workers = max(1, max(self.widths) // (SLOTS * chance.choice((1, 2, 4))))
        self.start = ORIGIN_MS + number * 997 * 60_000 % WEEK_MS
        self.clock = self.start
        self.entries: List[Entry] = []

    def add(self, path: str, document: Any) -> None:
        self.entries.append({'path': '/jobs/%s%s' % (self.id, path),
                             'json': json.dumps(document, separators=(',', ':'))})

    def subtask(self, number: int, free: List[int], median: float) -> Dict[str, Any]:
        """It takes the slot that is free first."""
        slot = min(range(len(free)), key=free.__getitem__)
        start = free[slot]
        free[slot] = start + max(1, round(self.chance.lognormvariate(0, 0.5) * median))
        name = 'tm-%d:6122' % (slot // SLOTS)
        return {'subtask': number, 'status': 'FINISHED', 'attempt': 0, 'endpoint': name,
                'start-time': start, 'end-time': free[slot], 'duration': free[slot] - start,
                'metrics': {'read-bytes': 0, 'write-bytes': self.chance.randrange(1 << 24)},
                'taskmanager-id': name, 'status-duration': {'CREATED': 0, 'RUNNING': 0}}

    def vertex(self, stage: int) -> Dict[str, Any]:
        name, width = STAGES[stage][0], self.widths[stage]
        vertex = '%032x' % (stage + 1)
        free = [self.clock] * (self.workers * SLOTS)
        median = self.chance.choice((5_000, 20_000, 60_000))
        subtasks = [self.subtask(number, free, median) for number in range(width)]
        path = '/vertices/' + vertex
        self.add(path, {'id': vertex, 'name': name, 'parallelism': width, 'subtasks': subtasks})
        for one in subtasks:
            self.add('%s/subtasks/%d' % (path, one['subtask']), one)
        found = {'id': vertex, 'name': name, 'parallelism': width, 'status': 'FINISHED',
                 'start-time': self.clock, 'end-time': max(free), 'metrics': {'write-bytes': 0}}
        self.clock = max(free)
        return found

    def archive(self) -> Dict[str, Any]:
        vertices = [self.vertex(stage) for stage in range(len(STAGES))]
        nodes = [{'id': '%032x' % (stage + 1), 'inputs': [
            {'num': k, 'id': '%032x' % (source + 1), 'ship_strategy': how, 'exchange': 'blocking'}
            for k, (source, how) in enumerate(STAGES[stage][2])]} for stage in range(len(STAGES))]
        self.add('', {'jid': self.id, 'name': 'insert-into', 'state': 'FINISHED',
                      'start-time': self.start, 'end-time': self.clock, 'vertices': vertices,
                      'timestamps': {'RESTARTING': 0}, 'plan': {'nodes': nodes}})
        return {'archive': self.entries}


def make(folder: str, jobs: int, subtasks: int, seed: int) -> None:
    """Fills a folder, which is made if it is not there."""
    os.makedirs(folder, exist_ok=True)
    for number in range(jobs):
        job = Job(number, subtasks, random.Random(seed * 1_000_003 + number))
        archive = job.archive()
        with open(os.path.join(folder, job.id), 'w', encoding='ascii') as stream:
            json.dump(archive, stream, separators=(',', ':'))


def main() -> None:
    parser = argparse.ArgumentParser(description=(__doc__ or '').split('\n', maxsplit=1)[0])
    parser.add_argument('folder')
    parser.add_argument('--jobs', type=int, default=1000)
    parser.add_argument('--subtasks', type=int, default=1000)
    parser.add_argument('--seed', type=int, default=1)
    given = parser.parse_args()
    make(given.folder, given.jobs, given.subtasks, given.seed)


if __name__ == '__main__':
    main()
