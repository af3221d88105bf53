# SPDX-License-Identifier: GPL-3.0-or-later
"""What happened to a job when its master failed: on real Flink, or in Recoup.

An observation is a file NAME.json beside the scenario NAME.yaml: {"runs": [RUN, ...]}, each run of
that scenario on real Flink, with what was seen. README.md lists the fields. Both worlds are
compared field by field, and only by what was observed.
"""
import dataclasses
import json
import pathlib
from typing import Any

BYTES_TOLERANCE = 0.02  # the length of a worker's name and of a few records varies

# Of a failover, the finished subtasks that ran again: which of each stage, how many of each stage
# where their workers are a matter of chance, or how many at all.
Rerun = dict[str, list[int]] | dict[str, int] | int


@dataclasses.dataclass(frozen=True)
class Outcome:
    """What is compared. None: not observed."""

    state: str | None = None  # FINISHED, FAILED, or HANGS: it runs for ever and does nothing
    rerun: tuple[Rerun, ...] | None = None  # of each failover
    attempts: int | None = None
    files: int | None = None  # of the event log, in the whole run
    events: int | None = None
    bytes: int | None = None
    log_bytes: int | None = None  # of the event log when the master died
    released: int | None = None  # finished subtasks whose output workers dropped at the failover


COMPARED = tuple(field.name for field in dataclasses.fields(Outcome))
# What else a run may tell, for readers: whether the old leader's address was removed or replaced,
# how the workers learnt of the end, when the job ran again, and whether a second report came.
NOTES = ('address', 'workers_learn_by', 'running_s', 'late_reports', 'launcher', 'exits',
         'restarts', 'failures')


@dataclasses.dataclass(frozen=True)
class Run:
    """A run of a scenario on real Flink."""

    flink: str  # its version
    outcome: Outcome
    outages_s: tuple[float, ...] = ()
    load: float | None = None  # of the machine when the run began
    forced: dict[str, str] = dataclasses.field(default_factory=dict)
    notes: dict[str, Any] = dataclasses.field(default_factory=dict)


@dataclasses.dataclass(frozen=True)
class Observation:
    """A scenario and what real Flink made of it."""

    path: pathlib.Path  # of the scenario
    runs: tuple[Run, ...]
    without_counterpart: str | None = None  # why Recoup cannot be asked the same

    @property
    def name(self) -> str:
        return f'{self.path.parent.name}/{self.path.stem}'


def run_of(entry: dict[str, Any]) -> Run:
    """A run as it stands in a file."""
    rest = dict(entry)
    seen = {name: rest.pop(name) for name in COMPARED if name in rest}
    if 'rerun' in seen:
        seen['rerun'] = tuple(seen['rerun'])
    notes = {name: rest.pop(name) for name in NOTES if name in rest}
    run = Run(flink=rest.pop('flink'), outcome=Outcome(**seen),
              outages_s=tuple(rest.pop('outages_s', ())), load=rest.pop('load', None),
              forced=rest.pop('forced', {}), notes=notes)
    if rest:
        raise ValueError(f'unknown in a run: {", ".join(rest)}')
    return run


def read_observation(path: pathlib.Path) -> Observation:
    """The observation of a scenario; path is its JSON file."""
    with path.open(encoding='utf-8') as stream:
        held = json.load(stream)
    scenario = path.with_suffix('.yaml')
    if not scenario.exists():
        raise FileNotFoundError(f'{path} has no {scenario.name} beside it')
    return Observation(scenario, tuple(run_of(entry) for entry in held['runs']),
                       held.get('without_counterpart'))


def read_observations(folder: pathlib.Path) -> list[Observation]:
    """All observations below a folder, by name."""
    return [read_observation(path) for path in sorted(folder.glob('*/*.json'))]


def coarse(exact: dict[str, list[int]], like: Rerun) -> Rerun:
    """Exact subtasks, told as roughly as another world tells them."""
    if isinstance(like, int):
        return sum(len(subtasks) for subtasks in exact.values())
    if any(isinstance(count, int) for count in like.values()):
        return {stage: len(subtasks) for stage, subtasks in exact.items()}
    return exact


def same(quantity: str, flink: Any, recoup: Any) -> bool:
    """Whether a quantity agrees; sizes may differ by a little."""
    if quantity in ('bytes', 'log_bytes'):
        return bool(abs(flink - recoup) <= BYTES_TOLERANCE * flink)
    if quantity == 'released':  # Recoup counts what was found missing until the job failed
        return bool(flink) == bool(recoup)
    return bool(flink == recoup)


def differences(flink: Outcome, recoup: Outcome) -> dict[str, tuple[Any, Any]]:
    """Each quantity that was observed and differs, with Flink's value and Recoup's."""
    found = {}
    for quantity in COMPARED:
        seen, answer = getattr(flink, quantity), getattr(recoup, quantity)
        if quantity == 'rerun' and seen is not None:
            answer = tuple(coarse(exact, seen[i]) if i < len(seen) else exact
                           for i, exact in enumerate(answer))
        if seen is not None and not same(quantity, seen, answer):
            found[quantity] = (seen, answer)
    return found
