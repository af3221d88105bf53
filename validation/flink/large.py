# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares Recoup with the runs in large/, which measure the JobManager's resources."""
import dataclasses
import json
import pathlib
import statistics
from typing import Any

import page
import simulator

HOME = pathlib.Path(__file__).resolve().parent / 'large'
SEEDS = range(1, 16)
MIB = 1 << 20
Values = dict[str, Any]


@dataclasses.dataclass(frozen=True)
class Quantity:
    """What is compared. Without a tolerance, both sides must be equal."""

    label: str
    tolerance: float | None = None
    unit: int = 1

    def shown(self, value: Any) -> str:
        if value is None:
            return '-'
        if isinstance(value, bool):
            return 'yes' if value else 'no'
        return f'{value / self.unit:.1f}' if self.tolerance else str(value)

    def agrees(self, flink: Any, recoup: Any) -> bool:
        if self.tolerance is None or recoup is None:
            return bool(flink == recoup)
        return bool(abs(recoup - flink) <= self.tolerance * flink)


QUANTITIES = {'state': Quantity('Final state'),
              'out_of_memory': Quantity('Heap exhausted'),
              'report_lost': Quantity('Partition report lost'),
              'log_bytes': Quantity('Event log at the crash, MiB', 0.10, MIB),
              'heap_bytes': Quantity('Heap after the replay, MiB', 0.25, MIB),
              'outage_s': Quantity('Failover time, s', 0.25),
              'report_bytes': Quantity('Largest partition report, KiB', 0.10, 1024)}


def observed(run: Values) -> Values:
    """The quantities that a run on Flink has. A failed recovery has no replay or failover time."""
    symptoms = run['symptoms']
    found = {'state': run['state'], 'out_of_memory': 'out-of-memory' in symptoms,
             'report_lost': 'partition-timeout' in symptoms, 'log_bytes': run.get('log_bytes')}
    if run.get('outages_s') and 'log-deleted' not in symptoms:
        found |= {'heap_bytes': run.get('heap_after_bytes'), 'outage_s': run['outages_s'][0],
                  'report_bytes': run.get('report_bytes')}
    return {name: value for name, value in found.items() if value is not None}


def simulated(result: Values) -> Values:
    violated = {finding['invariant'] for finding in result['findings']}
    # A replay that fails the job has not read the whole log, and nothing is written after it.
    log = result['io']['event_store' if result['job']['state'] == 'FAILED' else 'replay']
    return {'state': result['job']['state'], 'out_of_memory': 'R13' in violated,
            'report_lost': 'W7' in violated, 'log_bytes': log['bytes'],
            'heap_bytes': result['jobmanager']['heap_replayed_bytes'],
            'outage_s': result['job']['outage_ns'] / 1e9,
            'report_bytes': result['jobmanager']['partition_report_bytes']}


def predict(recoup: pathlib.Path, scenario: pathlib.Path) -> Values:
    """The median of each number over the seeds, and the most frequent value of the others."""
    runs = [simulated(simulator.run(recoup, scenario, '--seed', str(seed))) for seed in SEEDS]
    found: Values = {}
    for name, quantity in QUANTITIES.items():
        values = [run[name] or 0 if quantity.tolerance else run[name] for run in runs]
        found[name] = statistics.median(values) if quantity.tolerance else statistics.mode(values)
    return found


@dataclasses.dataclass(frozen=True)
class Comparison:
    """A run on Flink and a prediction for it."""

    name: str
    flink: Values
    recoup: Values

    @property
    def misses(self) -> dict[str, tuple[Any, Any]]:
        return {name: (value, self.recoup[name]) for name, value in self.flink.items()
                if not QUANTITIES[name].agrees(value, self.recoup[name])}

    def cell(self, name: str) -> str:
        """Flink's value, and Recoup's in parentheses unless it must be and is the same."""
        if name not in self.flink:
            return '-'
        quantity, missed = QUANTITIES[name], name in self.misses
        text = quantity.shown(self.flink[name])
        if quantity.tolerance or missed:
            text += f' ({quantity.shown(self.recoup[name])})'
        return f'**{text}**' if missed else text

    def text(self) -> str:
        """Both sides, for a terminal."""
        rows = [('', 'Flink', 'Recoup', '')] + [
            (quantity.label, quantity.shown(self.flink[name]), quantity.shown(self.recoup[name]),
             '  <- differs' * (name in self.misses))
            for name, quantity in QUANTITIES.items() if name in self.flink]
        return '\n'.join(f'  {a:30}{b:>10}{c:>10}{mark}' for a, b, c, mark in rows)


def stored_runs(scenario: pathlib.Path) -> dict[str, Values]:
    """The runs of a scenario, by names such as pause-2s#1."""
    runs = json.loads(scenario.with_suffix('.json').read_text(encoding='utf-8'))['runs']
    return {f'{scenario.stem}#{number}': run for number, run in enumerate(runs, 1)}


def table(comparisons: list[Comparison]) -> str:
    head = ' | '.join(['Run', *(quantity.label for quantity in QUANTITIES.values())])
    return page.table(head, [[f'[{one.name}](large/{one.name.partition("#")[0]}.yaml)',
                              *map(one.cell, QUANTITIES)] for one in comparisons])
