# SPDX-License-Identifier: GPL-3.0-or-later
"""Compiles the replay against a Flink folder, and keeps a JVM that replays files of steps."""
import dataclasses
import hashlib
import os
import pathlib
import shutil
import subprocess
import tempfile
from typing import Self

import install

SOURCES = pathlib.Path(__file__).resolve().parent / 'src'
JARS = ('flink-dist', 'flink-connector-files')
JVM_OPTIONS = ('-XX:+UseSerialGC', '-Dlog4j2.level=OFF')
# The JVM's optimizing compiler pays only for more runs than this.
FEW_RUNS_MAX = 2000
QUICK_START = '-XX:TieredStopAtLevel=1'


@dataclasses.dataclass(frozen=True)
class Verdict:
    """What Main.java prints for a run."""

    # same, different, known (as in differences.json), unsupported or error
    kind: str
    topic: str = ''
    at_ns: int = 0
    message: str = ''


def find_tool(name: str) -> str:
    path = shutil.which(name)
    if path is None:
        raise RuntimeError(f'{name} is not on the PATH; install a JDK from 17 to 25, such as '
                           "Debian's default-jdk-headless")
    return path


def find_jars(home: pathlib.Path) -> list[pathlib.Path]:
    """All jars of a distribution, in the order in which its start scripts give them to Java."""
    folder = home / 'lib' if (home / 'lib').is_dir() else home
    jars = sorted(folder.glob('*.jar'), key=lambda jar: (jar.name.startswith(JARS[0]), jar.name))
    for name in JARS:
        if not any(jar.name.startswith(name) for jar in jars):
            raise RuntimeError(f'{folder} has no {name}*.jar; give --flink-home the folder of a '
                               'Flink distribution, or let --flink VERSION download one')
    return [jar.resolve() for jar in jars]


def compile_replay(jars: list[pathlib.Path]) -> pathlib.Path:
    """Returns the folder of the classes, which is reused while no source or jar changes."""
    sources = sorted(SOURCES.glob('**/*.java'))
    inputs = [(str(path), path.stat().st_size, path.stat().st_mtime_ns) for path in sources + jars]
    name = hashlib.sha256(repr(inputs).encode()).hexdigest()[:16]
    return install.once(install.BUILD / 'lockstep' / name, lambda folder: install.call(
        find_tool('javac'), *(f'-J{option}' for option in (QUICK_START, *JVM_OPTIONS)),
        '--release', 17, '-proc:none', '-cp', os.pathsep.join(map(str, jars)), '-d', folder,
        *sources))


class Machine:
    """A JVM with the replay. It is started again if an error in Flink makes it exit."""

    def __init__(self, home: pathlib.Path, runs: int = 1) -> None:
        jars = find_jars(home)
        class_path = os.pathsep.join(map(str, [compile_replay(jars), *jars]))
        options = (QUICK_START, *JVM_OPTIONS) if runs <= FEW_RUNS_MAX else JVM_OPTIONS
        self.command = [find_tool('java'), *options, '-cp', class_path, 'recoup.lockstep.Main']
        self.errors = tempfile.TemporaryFile('w+')
        self.start()

    def start(self) -> None:
        self.process = subprocess.Popen(self.command, text=True, stdin=subprocess.PIPE,
                                        stdout=subprocess.PIPE, stderr=self.errors)
        self.release = self.read_line()
        if not self.release:
            raise RuntimeError(f'the replay does not start:\n{self.take_errors()}')

    def read_line(self) -> str:
        assert self.process.stdout is not None
        return str(self.process.stdout.readline()).rstrip('\n')

    def take_errors(self) -> str:
        self.errors.seek(0)
        text = self.errors.read()
        self.errors.seek(0)
        self.errors.truncate()
        return text.strip()

    def replay(self, steps: pathlib.Path) -> Verdict:
        print(steps, file=self.process.stdin, flush=True)
        line = self.read_line()
        if not line:
            message = f'Flink exits with code {self.process.wait()}\n{self.take_errors()}'
            self.start()
            return Verdict('error', message=message.strip())
        kind, topic, at_ns, message = line.split('\t')
        return Verdict(kind, topic, int(at_ns), self.take_errors() if kind == 'error' else message)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.process.kill()
        self.process.communicate()
        self.errors.close()
