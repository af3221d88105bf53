# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns the folder of a run into a record. README.md describes the fields."""
import collections
import json
import pathlib
import re
import tempfile

import yaml  # type: ignore[import]

import install
import vertices
from blind import Record
from jobs import read_rows

SHAPE = ('name', 'parallelism', 'recorded-parallelism', 'max-parallelism', 'forward', 'commits',
         'sink', 'inputs', 'separate-outputs')


def read_run(folder: pathlib.Path) -> Record:
    facts: Record = json.loads((folder / 'run.json').read_text())
    errors = re.findall(r'(?m)^(?:Caused by: )?[\w.$]+\.(\w+(?:Exception|Error)\b.{0,80})',
                        (folder / 'exited').read_text())
    return facts | {'client_error': errors[-1] if errors else None}


def vertex_names(reference: pathlib.Path) -> dict[str, str]:
    """The names by ID, in topological order."""
    return {key: vertex['name'] for key, vertex in vertices.read_graph(reference).items()}


def rows_of(folder: pathlib.Path) -> collections.Counter[tuple[str, str]]:
    """By sink, so that the duplicates of one cannot hide the missing rows of another."""
    sinks = list(folder.glob('output/sink-*')) or [folder / 'output']
    return collections.Counter({(sink.name, row): count for sink in sinks
                                for row, count in read_rows(sink).items()})


def compare_rows(folder: pathlib.Path, reference: pathlib.Path) -> Record:
    found, expected = rows_of(folder), rows_of(reference)
    return {'rows': found.total(), 'missing': (expected - found).total(),
            'extra': (found - expected).total()}


def result_of(folder: pathlib.Path, reference: pathlib.Path) -> Record:
    run = read_run(folder)
    return {'state': run['state'], 'client_error': run['client_error'],
            **compare_rows(folder, reference)}


def import_job(recoup: pathlib.Path, archive: pathlib.Path) -> tuple[Record, list[str]]:
    """The scenario, and the start of each stage's vertex ID."""
    with tempfile.TemporaryDirectory() as folder:
        path = pathlib.Path(folder, 'job.yaml')
        install.call(str(recoup), 'import', archive, '-o', path)
        text = path.read_text(encoding='utf-8')
    return yaml.safe_load(text), re.findall(r'# vertex (\w+)', text)


def history_of(vertex: str, phases: list[Record]) -> Record:
    finished_ms, reran = [], []
    for number, phase in enumerate(phases[:-1]):
        start_ms = min(phase['deployed_ms'].values())
        # The fraction keeps the order of finishes within one millisecond.
        own = {subtask: round(at_ms - start_ms + rank / 1000, 3)
               for rank, (subtask, at_ms) in enumerate(phase['finished_ms'].items())
               if subtask.startswith(vertex)}
        later = {subtask for one in phases[number + 1:] for subtask in one['deployed_ms']}
        finished_ms.append({subtask.partition('_')[2]: at_ms for subtask, at_ms in own.items()})
        reran.append(sorted(int(subtask.partition('_')[2]) for subtask in later & set(own)))
    return {'finished_ms': finished_ms, 'reran': reran}


def describe_run(recoup: pathlib.Path, run: Record, folder: pathlib.Path,
                 reference: pathlib.Path) -> Record:
    names = vertex_names(reference)
    if not set(run['parallelisms']) <= set(names):
        raise RuntimeError(f'{folder} has other vertices than {reference}')
    scenario, prefixes = import_job(recoup, reference / 'archive.json')
    overwrites = 'INSERT OVERWRITE' in (folder / 'program').read_text()
    stages = []
    for imported, prefix in zip(scenario['job']['stages'], prefixes, strict=True):
        (vertex,) = (one for one in names if one.startswith(prefix))
        stage = {key: imported[key] for key in SHAPE if key in imported}
        if stage['parallelism'] == 'auto' and vertex in run['parallelisms']:
            stage['recorded-parallelism'] = run['parallelisms'][vertex]
        if 'source' in imported:  # an archive does not show this
            stage['source'] = {'batch-snapshot': 'Source: restarting' not in names[vertex]}
        if stage.get('sink') == 'iceberg-append' and overwrites:  # nor this
            stage['sink'] = 'iceberg-overwrite'
        stages.append(stage | history_of(vertex, run['phases']))
    config = {key: value for key, value in scenario['config'].items() if 'memory' not in key}
    job = {'caches-result': scenario['job'].get('caches-result', False)}
    note = {'note': 'a failed snapshot stopped event logging'} if run['logging_stopped'] else {}
    return {**result_of(folder, reference), **note, 'profile': scenario['profile'],
            'config': config, 'job': job, 'stages': stages}


def record_of(recoup: pathlib.Path, folder: pathlib.Path, reference: pathlib.Path) -> Record:
    return describe_run(recoup, read_run(folder), folder, reference)


def control_of(recoup: pathlib.Path, folder: pathlib.Path, reference: pathlib.Path) -> Record:
    """Without job recovery, Flink 2.x can plan other vertices. Then only the result is kept."""
    run, result = read_run(folder), result_of(folder, reference)
    graph = vertices.read_graph(reference)
    has_same_ids = set(run['parallelisms']) == set(graph) and all(
        graph[key]['name'] == vertex['name']
        for phase in run['phases'] for key, vertex in phase.get('vertices', {}).items())
    known = run if has_same_ids else vertices.rename(run, graph)
    if known is None or len(run['phases']) < 2:
        return result
    return result | {'stages': describe_run(recoup, known, folder, reference)['stages']}
