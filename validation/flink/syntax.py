# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets real Flink judge how Recoup reads each form of configuration, and the advice for it."""
import collections
import concurrent.futures
import contextlib
import fcntl
import gzip
import json
import pathlib
import tempfile
from collections.abc import Iterator

import install
import page
import syntax_image
from services import Services
from syntax_inputs import FORMS, Case, generate
from syntax_judges import JobManager, Parsers
from syntax_recoup import OBSERVATIONS, STATES, Recoup, check, compared_keys, effective

VERSIONS = ('1.20.5', '2.3.0')
PARSED, STARTED = 8, 2  # cases of each form and version


@contextlib.contextmanager
def locked(path: pathlib.Path | None, mode: int) -> Iterator[None]:
    with path.open('a') if path else tempfile.TemporaryFile('a') as lock:
        fcntl.flock(lock, mode)
        yield


def apply_advice(program: pathlib.Path, case: Case) -> None:
    """Adds the advice and the changed files to a case, unless Recoup rejects its input."""
    recoup = Recoup(program, case)
    if recoup.read(case['input']['files']) is None:
        return
    case['advice'] = recoup.advice()
    try:
        files, case['syntax'] = recoup.pasted()
        case['pasted'] = {'files': files}
    except AssertionError as error:
        case['problems'] = [f'the advice cannot be pasted: {error}']
    if len(case['input']['files']) == 1:
        if (written := recoup.written()) is None:
            case['problems'] = ['--write refuses the file']
        else:
            case['written'] = {'files': written}


def observe(judge: Parsers | JobManager, case: Case, name: str) -> None:
    state = case[name]
    state['judge'] = 'parsers' if isinstance(judge, Parsers) else 'jobmanager'
    state['flink'] = effective(judge.observe(state['files']), state['files'],
                               compared_keys(case.get('advice', {})))


def parse_all(program: pathlib.Path, flink: install.Flink, cases: list[Case]) -> None:
    with contextlib.closing(Parsers(flink)) as parsers:
        for case in cases:
            apply_advice(program, case)
            for name in STATES:
                if name in case:
                    observe(parsers, case, name)


def start_all(flink: install.Flink, cases: list[Case]) -> None:
    """Starts each case after the advice. Files are pasted and written in turn."""
    with (tempfile.TemporaryDirectory(dir=flink.folder) as folder,
          contextlib.closing(Services(flink, pathlib.Path(folder))) as services):
        jobmanager = JobManager(services)
        for index, case in enumerate(cases):
            name = 'written' if 'written' in case and index % 2 else 'pasted'
            # After an error of the parsers, the JobManager could take an option for a host name.
            if name in case and 'error' not in case[name]['flink']:
                observe(jobmanager, case, name)


def has_started(case: Case) -> bool:
    return any(case[name]['judge'] == 'jobmanager' and 'error' not in case[name]['flink']
               for name in STATES if name in case)


def report(program: pathlib.Path, cases: list[Case]) -> bool:
    """Prints each disagreement and the counts. Returns whether all cases agree."""
    counts: dict[str, collections.Counter[str]] = {form: collections.Counter()
                                                   for form in (*FORMS, 'All')}
    for case in cases:
        found = check(program, case)
        if found:
            print(f'Flink {case["flink"]}, {case["form"]}: DIFFERENT', *found,
                  *case['pasted' if 'pasted' in case else 'input']['files'].values(), sep='\n')
        for form in (case['form'], 'All'):
            counts[form].update({'Cases': 1, 'Agree': not found, 'Started': has_started(case),
                                 'Rejected': 'error' in case['input']['flink']})
    columns = ('Cases', 'Agree', 'Started', 'Rejected')
    print(page.table(' | '.join(('Form', *columns)),
                     [[form, *(int(count[each]) for each in columns)]
                      for form, count in counts.items()]))
    return counts['All']['Agree'] == len(cases)


def validate(program: pathlib.Path, seed: int, saves: bool, lock: pathlib.Path | None) -> bool:
    """Judges the cases of a seed. With `saves`, they replace the stored ones."""
    cases: list[Case] = []
    releases = [install.Flink(version) for version in VERSIONS]
    install.hdfs_client()
    started = {flink: generate(seed, flink.version, STARTED, True) for flink in releases}
    with locked(lock, fcntl.LOCK_SH), concurrent.futures.ThreadPoolExecutor() as pool:
        tasks = []
        for flink in releases:
            own = started[flink] + generate(seed, flink.version, PARSED, False)
            tasks.append(pool.submit(parse_all, program, flink, own))
            cases += own
        for task in tasks:
            task.result()
    for flink in releases:
        with locked(lock, fcntl.LOCK_EX):
            start_all(flink, started[flink])
    if saves:
        text = ''.join(json.dumps({'seed': seed, **case}) + '\n' for case in cases)
        OBSERVATIONS.write_bytes(gzip.compress(text.encode(), mtime=0))
    homes = {flink.version: flink.home for flink in releases}
    keeps_options = syntax_image.validate(program, homes, saves)
    return report(program, cases) and keeps_options
