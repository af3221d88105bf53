# SPDX-License-Identifier: GPL-3.0-or-later
"""What Recoup reads and advises for a configuration, compared with what Flink reported."""
import json
import pathlib
import re
import subprocess
import tempfile
from typing import Any

import paste
from syntax_inputs import FOR_JOB, JVM, JVM_KEYS, KEYS, SCRIPT, Case

Files = dict[str, str]

OBSERVATIONS = pathlib.Path(__file__).resolve().parent / 'syntax.jsonl.gz'
STATES = ('input', 'pasted', 'written')
ATTEMPTS = 'restart-strategy.fixed-delay.attempts'
ASK, SLOT = 'pekko.ask.timeout', 'taskmanager.slot.timeout'
XRS = 'the JVM has -Xrs'
JOB = '''version: 1
name: job
profile: flink-%s
job:
  stages:
    - {name: scan, parallelism: 4, duration: 5 min}
    - {name: sum, parallelism: 4, duration: 5 min, inputs: [{from: scan}]}
cluster: {workers: 2, slots: 2}
'''
UNITS = {'': 1, 'ms': 1, 's': 1000, 'min': 60_000, 'h': 3_600_000, 'd': 86_400_000,
         **dict.fromkeys(('m', 'mb', 'mib'), 1 << 20), **dict.fromkeys(('g', 'gb', 'gib'), 1 << 30)}
FOR_WORKERS = ('taskmanager.', 'cluster.registration.', 'heartbeat.')
FOR_CLIENT = (*FOR_JOB, 'restart-strategy.', 'execution.batch.adaptive.')


def normal(text: str) -> str:
    """One spelling for each value. Durations are in milliseconds, and sizes in bytes."""
    number = re.fullmatch(r'(\d+) ?([a-z]*)', text.lower())
    return str(int(number[1]) * UNITS[number[2]]) if number else text.lower()


def current_names(options: dict[str, str]) -> dict[str, str]:
    return {new: options[old] for new, old in paste.OLD_NAMES.items() if old in options} | options


def deploys(seen: dict[str, Any], files: Files) -> bool:
    """Whether the client's options become those of a new cluster."""
    target = seen.get('client', {}).get('execution.target', '')
    return target.endswith(('-application', '-per-job')) or '-session.sh' in files.get(SCRIPT, '')


def effective(seen: dict[str, Any], files: Files, keys: set[str]) -> dict[str, Any]:
    """Each option from the process on which it acts, and the JobManager's own JVM options."""
    if 'error' in seen:
        return {'error': re.sub(r'/\S*/', '', seen['error'])[:120]}
    if deploys(seen, files):
        master = seen['client']
        jvm = ' '.join(master.get(key, '') for key in sorted(set(JVM_KEYS))).split()
    elif 'jobmanager' in seen:
        master, jvm = seen['jobmanager'], seen['jvm']
    else:
        return {'error': 'the job goes to a running cluster instead of its own'}
    options = {}
    for key in sorted(keys - set(JVM_KEYS)):
        role = ('client' if key.startswith(FOR_CLIENT) else
                'taskmanager' if key.startswith(FOR_WORKERS) else None)
        if (value := current_names(seen.get(role or '', master)).get(key)) is not None:
            options[key] = value
    words = re.findall(r'-[XD][^\s"\'#]+', ' '.join(files.values()))
    return {'options': options, 'jvm': [word for word in jvm if word.strip('"') in words or
                                        'Xrs' in word]}


def reported(flink: dict[str, Any]) -> dict[str, str]:
    return ({key: normal(value) for key, value in flink['options'].items()} |
            {XRS: str('-Xrs' in flink['jvm'])})


def differences(what: str, ours: dict[str, str], flink: dict[str, str]) -> list[str]:
    return [f'{key}: {what} {ours.get(key)}, but Flink has {flink.get(key)}'
            for key in sorted({*ours, *flink}) if ours.get(key) != flink.get(key)]


class Recoup:
    """Runs the program on the files of a case."""

    def __init__(self, program: pathlib.Path, case: Case) -> None:
        self.program, self.case = program.resolve(), case

    def run(self, files: Files, *words: str) -> tuple[subprocess.CompletedProcess[str], Files]:
        with tempfile.TemporaryDirectory() as name:
            folder = pathlib.Path(name)
            job = JOB % self.case['flink'].rpartition('.')[0]
            for path, text in {**files, 'job.yaml': job}.items():
                (folder / path).write_text(text, encoding='utf-8')
            done = subprocess.run([self.program, words[0], 'job.yaml', *words[1:]], cwd=folder,
                                  encoding='utf-8', capture_output=True, check=False)
            if done.returncode not in (0, 1, 2, 4):
                raise RuntimeError(f'recoup {words[0]} failed: {done.stderr}')
            return done, {path: (folder / path).read_text(encoding='utf-8') for path in files}

    def read(self, files: Files) -> dict[str, str] | None:
        """The options that Recoup simulates, or None if it rejects the files."""
        done, _ = self.run(files, 'lint', f'--set=config-file=[{", ".join(files)}]', '--given',
                           '--format=json')
        result = json.loads(done.stdout)
        if not result['valid']:
            return None
        options = {each['path'].removeprefix('config.'): each['value'] for each in result['values']
                   if each['path'].startswith('config.') and each['origin'] == 'config'}
        return ({key: normal(value) for key, value in options.items()
                 if not key.startswith(('env.java.', 'recoup.'))} |
                {XRS: str(any(key.startswith('env.java.') for key in options))})

    def advise(self, *more: str) -> tuple[subprocess.CompletedProcess[str], Files]:
        files = self.case['input']['files']
        first, *rest = list(files)[1 if self.case['hidden'] else 0:]
        return self.run(files, 'advise', f'--config={first}', *(f'--overlay={x}' for x in rest),
                        '--no-tune', '--runs=4', '-j1', *more)

    def advice(self) -> dict[str, str]:
        """The options that `advise` simulated as changes to the files."""
        return {line['key']: line['value']
                for line in json.loads(self.advise('--format=json')[0].stdout)['lines']
                if not line['for_job']}

    def pasted(self) -> tuple[Files, list[str]]:
        """The files after pasting, and the syntax of the snippets."""
        screen = self.advise()[0].stdout
        files, unseen = paste.paste(screen, self.case['input']['files'])
        files[next(iter(files))] += unseen
        return files, sorted({shape for _, snippet in paste.snippets(screen)
                              for shape in shapes(snippet)})

    def written(self) -> Files | None:
        """The files after --write, or None if it refuses."""
        done, files = self.advise('--write')
        return files if done.returncode == 0 else None


def shapes(snippet: str) -> list[str]:
    """Each option of a snippet with K for its key and V for its value, such as '-D K=V'."""
    text = paste.without_comments(snippet).strip()
    if text.startswith('-'):
        text = re.sub(r'(?<=D)( ?)[\w.-]+=[\w.:/-]+', r'\1K=V', text)
        return re.sub(r'^(?!-y?D)-\S+ [\w-]+$', '-FLAG V', text).replace(' -', '\n-').split('\n')
    return [re.sub(r"'[\w.-]+' = '[\w.:/ -]+'", "'K' = 'V'",
                   re.sub(r'^[\w.-]+: [\w.:/=+ -]+$', 'K: V', line.strip()))
            for line in text.splitlines()]


def listed(options: dict[str, str], ours: dict[str, str], files: Files) -> dict[str, str]:
    """Without the options that Recoup does not list, since they have no effect in its runs."""
    keys = set(KEYS)
    # Recoup takes config.yaml for the session's alone, so it does not combine the type of restart
    # strategy from one file with the attempts from the other. Here the client reads both.
    if len(files) > 1 and ours.get('restart-strategy.type') == 'fixed-delay':
        keys.remove(ATTEMPTS)
    return {key: value for key, value in options.items() if key in keys or key in ours}


def compared_keys(advice: dict[str, str]) -> set[str]:
    return {*KEYS, *advice}


def simulated(before: dict[str, str], after: dict[str, str],
              advice: dict[str, str]) -> dict[str, str]:
    """`before` with the advice. It may delete the options of a restart strategy that it ends."""
    kept = {key: value for key, value in before.items() if key in after or not (
        key.startswith('restart-strategy.') and 'restart-strategy.type' in advice)}
    has_xrs = any('-Xrs' in advice.get(key, '') for key in (JVM, *JVM_KEYS))
    # Flink takes the slot timeout from the ask timeout, unless it has a value of its own.
    if ASK in advice and SLOT in after and before.get(SLOT) == before.get(ASK):
        kept[SLOT] = normal(advice[ASK])
    return (kept | {key: normal(value) for key, value in advice.items() if key not in JVM_KEYS} |
            ({XRS: 'True'} if has_xrs else {}))


def check_state(recoup: Recoup, name: str) -> list[str]:
    """The disagreements about one state of a case."""
    case = recoup.case
    flink, before = case[name]['flink'], case['input']['flink']
    ours = recoup.read(case[name]['files'])
    if 'error' in flink:
        is_agreed = ours is None and case['invalid']
        return [] if is_agreed else [f'Flink rejects it: {flink["error"]}']
    if ours is None or case['invalid']:
        return ['Flink accepts it']
    found = differences('Recoup reads', ours, listed(reported(flink), ours, case[name]['files']))
    if name != 'input' and 'error' not in before:
        found += differences('the advice simulated', simulated(
            reported(before), reported(flink), case['advice']), reported(flink))
        found += [f'the JVM has lost {word}' for word in before['jvm'] if word not in flink['jvm']]
    return found


def check(program: pathlib.Path, case: Case) -> list[str]:
    """All disagreements between Recoup and the observations of a case."""
    return [*case.get('problems', []), *(f'{name}: {text}' for name in STATES if name in case
                                         for text in check_state(Recoup(program, case), name))]
