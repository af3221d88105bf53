# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks Recoup every observation of real Flink, and says where the answers differ.

A difference is allowed only if differences.json lists it with its reason, and what is listed must
still differ: {"reason": ..., "differs": {QUANTITY: [EXPERIMENT, ...]}}.
"""
import concurrent.futures
import dataclasses
import functools
import json
import pathlib
import statistics
from typing import Any

from outcome import Observation, Outcome, Run, differences, read_observations
from simulator import Simulated, simulate

HERE = pathlib.Path(__file__).resolve().parent
OBSERVATIONS = HERE / 'observations'
KNOWN = HERE / 'differences.json'
SEEDS = range(1, 201)  # among whose outcomes Flink's must be where chance decides
OUTAGE_SEEDS = range(1, 31)
OUTAGE_ERROR_S = 2.0  # on average, on a machine that had nothing else to do
IDLE_LOAD = 7.0  # an experiment's own processes make up most of that
SIZES = {'files', 'events', 'bytes', 'log_bytes'}  # no other seed would bring them nearer


@dataclasses.dataclass(frozen=True)
class Answer:
    """What Recoup says of one run on real Flink."""

    run: Run
    recoup: Outcome  # the one of all seeds that is nearest
    recoup_outages_s: tuple[float, ...]
    differs: dict[str, tuple[Any, Any]]  # by quantity: Flink's value, Recoup's


@dataclasses.dataclass(frozen=True)
class Replayed:
    """An experiment with Recoup's answer to each of its runs."""

    observation: Observation
    answers: tuple[Answer, ...]

    @property
    def differs(self) -> dict[str, tuple[Any, Any]]:
        """By quantity, the first run that differs in it."""
        found: dict[str, tuple[Any, Any]] = {}
        for answer in self.answers:
            found = {**answer.differs, **found}
        return found


class Asked:
    """Recoup's runs of one scenario, each made when it is first needed."""

    def __init__(self, recoup: pathlib.Path, observation: Observation) -> None:
        self.recoup, self.observation = recoup, observation
        self.count_log = any(run.outcome.events is not None for run in observation.runs)

    @functools.lru_cache(maxsize=None)  # noqa: B019 - it lives as long as one experiment's replay
    def run(self, seed: int, forced: tuple[tuple[str, str], ...] = ()) -> Simulated:
        return simulate(self.recoup, self.observation.path, seed, dict(forced), self.count_log)

    def answer(self, run: Run) -> Answer:
        """The nearest outcome of all seeds, and where chance was forced, exactly that one."""
        if run.forced:
            forced = self.compare(run, SEEDS[0], tuple(run.forced.items()))
            if forced.differs:
                return forced
        best = self.compare(run, SEEDS[0])
        for seed in SEEDS[1:]:
            if set(best.differs) <= SIZES:
                break
            best = min(best, self.compare(run, seed), key=lambda answer: len(answer.differs))
        return best

    def compare(self, run: Run, seed: int, forced: tuple[tuple[str, str], ...] = ()) -> Answer:
        simulated = self.run(seed, forced)
        recoup = simulated.outcome
        return Answer(run, recoup, simulated.outages_s, differences(run.outcome, recoup))


def replay(recoup: pathlib.Path, observation: Observation) -> Replayed:
    """Asks Recoup one observation."""
    asked = Asked(recoup, observation)
    return Replayed(observation, tuple(asked.answer(run) for run in observation.runs))


def replay_all(recoup: pathlib.Path, folder: pathlib.Path = OBSERVATIONS) -> list[Replayed]:
    """Asks Recoup all observations that have a counterpart, by name."""
    chosen = [one for one in read_observations(folder) if one.without_counterpart is None]
    with concurrent.futures.ThreadPoolExecutor() as pool:
        return list(pool.map(functools.partial(replay, recoup), chosen))


@dataclasses.dataclass(frozen=True)
class Outages:
    """Mean outages of the experiments under ZooKeeper that ran on an idle machine, in seconds."""

    flink_s: float
    recoup_s: float
    experiments: int

    @property
    def differs(self) -> bool:
        return abs(self.recoup_s - self.flink_s) > OUTAGE_ERROR_S


def compare_outages(recoup: pathlib.Path, folder: pathlib.Path = OBSERVATIONS) -> Outages:
    """Means over experiments, so that one that ran often weighs no more than others."""
    flink, answers = [], []
    for one in read_observations(folder):
        idle = [run.outages_s[0] for run in one.runs
                if run.outages_s and run.load is not None and run.load < IDLE_LOAD]
        if one.path.parent.name == 'zookeeper' and idle:
            flink.append(statistics.mean(idle))
            answers.append(statistics.mean(simulate(recoup, one.path, seed).outages_s[0]
                                           for seed in OUTAGE_SEEDS))
    return Outages(statistics.mean(flink), statistics.mean(answers), len(flink))


@dataclasses.dataclass(frozen=True)
class Known:
    """A reason for which answers differ, and where."""

    reason: str
    differs: frozenset[tuple[str, str]]  # experiment, quantity


def read_known(path: pathlib.Path = KNOWN) -> list[Known]:
    """The table of known differences."""
    with path.open(encoding='utf-8') as stream:
        return [Known(entry['reason'], frozenset((name, quantity)
                      for quantity, names in entry['differs'].items() for name in names))
                for entry in json.load(stream)]


def seen_differences(replayed: list[Replayed],
                     outages: Outages) -> dict[tuple[str, str], tuple[Any, Any]]:
    """By experiment and quantity: Flink's value and Recoup's."""
    seen = {(one.observation.name, quantity): values for one in replayed
            for quantity, values in one.differs.items()}
    if outages.differs:
        seen['zookeeper', 'outages'] = (f'{outages.flink_s:.1f} s', f'{outages.recoup_s:.1f} s')
    return seen


def complaints(seen: dict[tuple[str, str], tuple[Any, Any]], known: list[Known],
               path: pathlib.Path = KNOWN) -> list[str]:
    """Differences that no reason explains, and reasons for what no longer differs."""
    listed = {pair for one in known for pair in one.differs}
    found = [f'{name}: {quantity} is {values[0]} on real Flink, {values[1]} in Recoup; make Recoup '
             f'right, or list it in {path.name} with the reason'
             for (name, quantity), values in sorted(seen.items()) if (name, quantity) not in listed]
    return found + [f'{name}: {quantity} no longer differs; take it out of {path.name}'
                    for name, quantity in sorted(listed - set(seen))]
