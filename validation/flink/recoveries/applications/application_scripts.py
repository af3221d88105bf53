# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of each application's main(), for ApplicationJob.java, and their input."""
import dataclasses
import pathlib

PAUSE = 'execution.batch.job-recovery.snapshot.min-pause'
AUTO_PARALLELISM = 'execution.batch.adaptive.auto-parallelism.enabled'
INPUTS = {'day1': range(4000), 'day2': range(10000, 14000), 'few': range(20000, 20100)}

CSV = "WITH ('connector' = 'filesystem', 'format' = 'csv', 'path' = '%s')"
NUMBERS = 'CREATE TEMPORARY TABLE numbers (n BIGINT) ' + CSV % '{input}'
TARGET = 'target (n BIGINT, times BIGINT)'
QUERY = 'SELECT n, slow(COUNT(*)) AS times FROM numbers GROUP BY n'
INSERT = (NUMBERS, f'CREATE TEMPORARY TABLE {TARGET} ' + CSV % '{output}',
          f'INSERT INTO target {QUERY}')
PAIMON = ("CREATE CATALOG lake WITH ('type' = 'paimon', 'warehouse' = '{output}')",
          'USE CATALOG lake', NUMBERS)
CLEAR = 'RMDIR {output}'
COPY = 'COPY {output} {input}'
COPIER_STARTED = 'pace.* INITIALIZING to RUNNING'


@dataclasses.dataclass(frozen=True)
class Script:
    """The crash follows `count` log lines with the `sign`, or else as many visible partitions."""

    steps: tuple[str, ...]
    sign: str | None = '(HashAggregate.*(Sink|Writer)|pace).* RUNNING to FINISHED'
    count: int = 4
    options: dict[str, str] = dataclasses.field(default_factory=dict)

    @property
    def uses_paimon(self) -> bool:
        return PAIMON[0] in self.steps

    def expected_rows(self, day: str) -> list[int]:
        return [*INPUTS[day], *(INPUTS['few'] if '{few}' in self.steps[-1] else ())]

    def write(self, work: pathlib.Path, day: str) -> pathlib.Path:
        """Writes the steps for a day's input, which is beside the folder `work`."""
        path = work / 'steps.txt'
        path.write_text('\n'.join(self.steps).format(
            input=(work.parent / day).as_uri(), few=(work.parent / 'few').as_uri(),
            output=(work / f'out-{day}').as_uri()))
        return path


SCRIPTS = {
    'insert': Script(INSERT),
    'clear-insert': Script((CLEAR, *INSERT)),
    'clear-insert-long-pause': Script((CLEAR, *INSERT), options={PAUSE: '1 d'}),
    'filesink': Script((COPY,)),
    'clear-filesink': Script((CLEAR, COPY)),
    'create-as': Script((*PAIMON, f'CREATE TABLE target AS {QUERY}')),
    'replace-as': Script((*PAIMON, f'CREATE OR REPLACE TABLE target AS {QUERY}')),
    'drop-create': Script((*PAIMON, 'DROP TABLE IF EXISTS target', f'CREATE TABLE {TARGET}',
                           f'INSERT INTO target {QUERY}')),
    'if-not-exists': Script((*PAIMON, f'CREATE TABLE IF NOT EXISTS {TARGET}',
                             f'INSERT OVERWRITE target {QUERY}')),
    'publish': Script(
        (NUMBERS, 'CREATE TEMPORARY TABLE target (n BIGINT, part BIGINT) PARTITIONED BY (part) '
         + CSV % '{output}', 'INSERT INTO target SELECT slow(n), n / 4 FROM numbers'),
        sign=None, count=100,
        options={'parallelism.default': '4', 'taskmanager.numberOfTaskSlots': '4', PAUSE: '3 min'}),
    'forward-union': Script((COPY + ' {few}',), sign=COPIER_STARTED, count=1,
                            options={AUTO_PARALLELISM: 'true', 'parallelism.default': '-1'}),
    'forward-union-fixed': Script((COPY + ' {few}',), sign=COPIER_STARTED, count=1),
}
READ_PAIMON = Script((*PAIMON, 'SELECT n FROM target'))


def write_inputs(folder: pathlib.Path) -> None:
    """Each input has at least two files, so that Flink gives its source several subtasks."""
    for name, rows in INPUTS.items():
        (folder / name).mkdir(parents=True, exist_ok=True)
        size = min(100, len(rows) // 2)
        for first in range(0, len(rows), size):
            lines = [f'{row}\n' for row in rows[first:first + size]]
            (folder / name / str(first)).write_text(''.join(lines))
