# SPDX-License-Identifier: GPL-3.0-or-later
"""Scores Recoup on the observations that its model was fitted to."""
import collections
import concurrent.futures
import dataclasses
import functools
import pathlib

import simulator
from outcome import Observation, Outcome, Rerun

SEEDS = 200


@dataclasses.dataclass(frozen=True)
class Score:
    """How well one run was predicted."""

    experiment: str
    state: str | None
    most_likely: bool
    probability: float


def total(rerun: Rerun) -> int:
    if isinstance(rerun, int):
        return rerun
    return sum(len(one) if isinstance(one, list) else one for one in rerun.values())


def result(outcome: Outcome, seen: Outcome) -> tuple[object, ...]:
    """Final state, re-runs per failover and loss of partitions, as far as they were observed."""
    return (None if seen.state is None else outcome.state,
            None if seen.rerun is None else tuple(map(total, outcome.rerun or ())),
            None if seen.released is None else bool(outcome.released))


def score(experiment: str, seen: Outcome, predicted: list[tuple[Outcome, int]]) -> Score:
    """Scores a run against outcomes and their counts. A tie for first place is a miss."""
    counts: collections.Counter[tuple[object, ...]] = collections.Counter()
    for outcome, count in predicted:
        counts[result(outcome, seen)] += count
    hits = counts.pop(result(seen, seen), 0)
    return Score(experiment, seen.state, hits > max(counts.values(), default=0),
                 hits / (hits + counts.total()))


def score_observation(recoup: pathlib.Path, observation: Observation) -> list[Score]:
    """Tracing is slow, so one seed represents all with the same state and counts of attempts."""
    groups = collections.defaultdict(list)
    for run in simulator.run(recoup, observation.path, '--runs', str(SEEDS), '-j', '1')['runs']:
        counts = (run['metrics'][f'job_{name}']
                  for name in ('attempts', 'tasks_rerun', 'failovers', 'finished_forgotten'))
        lost = ((cause, one['attempts']) for cause, one in run['lost_work_by_cause'].items())
        groups[(run['state'], *counts, *lost)].append(run['seed'])
    predicted = [(simulator.simulate(recoup, observation.path, seeds[0]).outcome, len(seeds))
                 for seeds in groups.values()]
    return [score(observation.name, run.outcome, predicted) for run in observation.runs]


def score_all(recoup: pathlib.Path, observations: list[Observation]) -> list[Score]:
    with concurrent.futures.ThreadPoolExecutor() as pool:
        return [one for scores in pool.map(functools.partial(score_observation, recoup),
                                           observations) for one in scores]
