# SPDX-License-Identifier: GPL-3.0-or-later
"""Identifies the vertices of a control.

Without job recovery, Flink 2.x derives their IDs from the order in which it creates them. The IDs
therefore differ from those of the reference run, and between the JobManagers of one run.
"""
import json
import pathlib
import re

from blind import Record


def read_graph(reference: pathlib.Path) -> dict[str, Record]:
    """The name, parallelism and producers by ID, in topological order."""
    entries = json.loads((reference / 'archive.json').read_text())['archive']
    job = json.loads(next(one['json'] for one in entries
                          if re.fullmatch(r'/jobs/\w{32}', one['path'])))
    inputs = {node['id']: node.get('inputs', []) for node in job['plan']['nodes']}
    return {vertex['id']: {'name': vertex['name'], 'parallelism': vertex['parallelism'],
                           'producers': [edge['id'] for edge in inputs[vertex['id']]]}
            for vertex in job['vertices']}


def times_ms(subtasks: dict[str, int], vertex: str) -> list[int]:
    return [at_ms for subtask, at_ms in subtasks.items() if subtask.startswith(vertex)]


def identify(phase: Record, graph: dict[str, Record]) -> dict[str, str] | None:
    """The reference's ID for each deployed vertex, or None if one has no counterpart.

    Among equal names, the parallelism decides, and then how soon the vertex followed its producers.
    """
    found: dict[str, str] = {}
    ended_ms: dict[str, int] = {}
    for own, vertex in phase['vertices'].items():
        start_ms = min(times_ms(phase['deployed_ms'], own))
        candidates = []
        for known, other in graph.items():
            if (known not in found.values() and other['name'] == vertex['name']
                    and all(one in ended_ms for one in other['producers'])):
                ready_ms = max((ended_ms[one] for one in other['producers']), default=start_ms)
                candidates.append((other['parallelism'] != vertex['parallelism'],
                                   abs(start_ms - ready_ms), known != own, known))
        if not candidates:
            return None
        found[own] = min(candidates)[-1]
        if finishes := times_ms(phase['finished_ms'], own):
            ended_ms[found[own]] = max(finishes)
    return found


def rename(run: Record, graph: dict[str, Record]) -> Record | None:
    """The run with the IDs of the reference, or None if it has another plan."""
    phases, parallelisms = [], {}
    for phase in run['phases']:
        found = identify(phase, graph) if 'vertices' in phase else None
        if found is None:
            return None
        renamed: Record = {'deployed_ms': {}, 'finished_ms': {}}
        for key, times in renamed.items():
            for subtask, at_ms in phase[key].items():
                vertex, _, index = subtask.partition('_')
                times[f'{found[vertex]}_{index}'] = at_ms
        phases.append(renamed)
        for vertex, facts in phase['vertices'].items():
            parallelisms[found[vertex]] = facts['parallelism']
    return run | {'phases': phases, 'parallelisms': parallelisms}
