# SPDX-License-Identifier: GPL-3.0-or-later
"""Formats the tables and sentences that the pages about real Flink share."""
import collections
import re
import statistics
from collections.abc import Iterable, Sequence
from typing import Any

from fitted import Score
from outcome import Observation, Outcome
from replay import SIZES, Outages, Replayed

ABOUT = re.compile(r'^about: (.*(?:\n  .*)*)', re.MULTILINE)


def about(observation: Observation) -> str:
    """The sentence of a scenario that says what it asks."""
    found = ABOUT.search(observation.path.read_text(encoding='utf-8'))
    return ' '.join(found.group(1).split()) if found else observation.path.stem


def again(rerun: Any) -> str:
    """The subtasks of one failover that ran again, in words."""
    if isinstance(rerun, int):
        return str(rerun) if rerun else 'none'
    return ', '.join(f'{stage} {" ".join(map(str, which))}' if isinstance(which, list)
                     else f'{which} of {stage}' for stage, which in rerun.items()) or 'none'


def fate(outcome: Outcome) -> str:
    """How a job ended and what ran again, in a few words."""
    parts = [outcome.state or 'came back']
    if outcome.rerun:
        parts.append('again: ' + '; then '.join(again(one) for one in outcome.rerun))
    if outcome.released:
        parts.append(f'outputs dropped: {outcome.released}')
    return ', '.join(parts)


def counted(texts: list[str]) -> str:
    """Texts with how often each occurs, the most frequent first."""
    found = collections.Counter(texts).most_common()
    if len(found) == 1 and found[0][1] == 1:
        return found[0][0]
    return ' / '.join(f'{n} × {text}' for text, n in found)


def table(head: str, rows: Iterable[Sequence[object]]) -> str:
    return '\n'.join([f'| {head} |', '|' + '---|' * (head.count('|') + 1),
                      *(f'| {" | ".join(map(str, row))} |' for row in rows)])


def share(hits: Iterable[bool]) -> str:
    values = list(hits)
    return f'{sum(values)} of {len(values)} ({statistics.mean(values):.0%})' if values else '-'


def mean_probability(runs: Sequence[Score]) -> str:
    return f'{statistics.mean(run.probability for run in runs):.0%}'


def fill(text: str, **blocks: str) -> str:
    """Replaces the lines between <!-- NAME --> and <!-- /NAME --> for each block."""
    for name, block in blocks.items():
        before, start, rest = text.partition(f'<!-- {name} -->\n')
        _, end, after = rest.partition(f'<!-- /{name} -->')
        if not end:
            raise ValueError(f'the markers <!-- {name} --> and <!-- /{name} --> are missing')
        text = f'{before}{start}{block}\n{end}{after}'
    return text


def marked(text: str, hit: bool) -> str:
    return text if hit else f'**{text}**'


def fitted_summary(scores: list[Score], replayed: list[Replayed], outages: Outages) -> str:
    def of_kind(*kinds: str) -> list[Score]:
        return [one for one in scores if one.experiment.startswith(kinds)]

    groups = {'All': scores, 'One process': of_kind('in-process'),
              'Separate processes, ZooKeeper': of_kind('zookeeper'),
              'Separate processes, Kubernetes': of_kind('kubernetes'),
              'Separate processes, only jobs that failed':
                  [one for one in of_kind('zookeeper', 'kubernetes') if one.state == 'FAILED']}
    sizes = share(not SIZES & set(answer.differs) for one in replayed for answer in one.answers
                  if any(getattr(answer.run.outcome, name) is not None for name in SIZES))
    return (table('Runs | Most likely result is right | Mean probability of the observed result',
                  [(name, share(one.most_likely for one in group), mean_probability(group))
                   for name, group in groups.items()])
            + '\n\nWith a seed that reproduces the result, the event log has the right number of '
            f'files and records,\nand the right size within 2%, in {sizes} runs. The mean outage '
            f'with ZooKeeper is\n{outages.flink_s:.1f} s on Flink and {outages.recoup_s:.1f} s in '
            'Recoup.')
