# SPDX-License-Identifier: GPL-3.0-or-later
"""The published tables of the stored recoveries."""
import collections
import json
from collections.abc import Iterable, Sequence

from blind import Record
from scoring import HERE, Score

# By the start of a file's name in records/.
SETS = {'first': 'TPC-DS queries and generated jobs, fitted',
        'search': 'Features, queries and more generated jobs, fitted',
        'blind': 'Generated jobs, first blind set', 'connectors': 'Connectors, fitted',
        'paired': 'Generated jobs on Flink 2.3, later blind set'}
CONTROLS = {'paired': 'The later set without job recovery, not blind',
            'other': 'Other jobs without job recovery, fitted'}
NOT_RUN = ('Hudi and Delta',)


def accepted_differences() -> list[Record]:
    entries: list[Record] = json.loads((HERE / 'differences.json').read_text(encoding='utf-8'))
    return entries


def markdown(head: Sequence[str], rows: Iterable[Sequence[object]]) -> str:
    lines = [f'| {" | ".join(map(str, row))} |' for row in (head, *rows)]
    return '\n'.join([lines[0], '|---' * len(head) + '|', *lines[1:]])


def agreement(sets: dict[str, list[Score]], controls: dict[str, list[Score]]) -> str:
    groups = {title: sets[name] for name, title in SETS.items()}
    groups |= {title: controls[name] for name, title in CONTROLS.items()}
    rows = []
    for title, group in groups.items():
        scores = [one for one in group if 'note' not in one.record]
        same = sum(one.has_same_reruns for one in scores)
        wrong = [one for one in scores if one.real_outcome == 'wrong-output']
        has_reruns = not any(one.record.get('is_borrowed') for one in scores)
        rows.append((title, len(scores),
                     sum(bool(one.real_reruns) for one in scores) if has_reruns else 'unknown',
                     sum(one.has_same_outcome for one in scores),
                     f'{same} ({same / len(scores):.1%})' if has_reruns else 'unknown',
                     f'{sum(one.outcome == "finished" for one in wrong)} of {len(wrong)}'))
    return markdown(('Records', 'Runs', 'With reruns', 'Same outcome', 'Same reruns',
                     'Wrong output that Recoup calls right'), rows)


def verdict(score: Score) -> str:
    """`right`, or the issue that explains what Flink did."""
    if score.real_outcome == 'finished':
        return 'right'
    for entry in accepted_differences():
        if score.name in entry['runs'] and 'issue' in entry:
            return str(entry['issue'])
    return score.cause or 'unexplained'


def features(scores: Sequence[Score]) -> str:
    def cell(feature: str, version: str) -> str:
        counts = collections.Counter(
            verdict(one) for one in scores
            if (one.record['feature'], one.record['flink']) == (feature, version))
        right = [f'{counts.pop("right")} right'] if 'right' in counts else []
        return ', '.join(right + [f'**{n} {issue}**' for issue, n in sorted(counts.items())])

    versions = sorted({one.record['flink'] for one in scores})
    names = [*sorted({one.record['feature'] for one in scores}), *NOT_RUN]
    return markdown(['Feature', *(f'Flink {version}' for version in versions)],
                    ([name, *(cell(name, version) or 'not run' for version in versions)]
                     for name in names))
