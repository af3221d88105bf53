# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the program of an earlier commit, without changing the checkout."""
import os
import pathlib
import subprocess

ROOT = pathlib.Path(__file__).resolve().parents[2]
RELEASE = 'd676eb96'  # the last commit of 0.12.0


def git(*words):
    return subprocess.run(['git', '-C', ROOT, *words], check=True, stdout=subprocess.PIPE).stdout


def build(revision, cache):
    """Returns the program. Each commit is built once, in a folder of `cache`."""
    commit = git('rev-parse', '--verify', f'{revision}^{{commit}}').decode().strip()
    source = cache / commit[:12]
    binary = source / 'build'
    if not (binary / 'recoup').exists():
        print(f'Building {revision} in {source}', flush=True)
        source.mkdir(parents=True, exist_ok=True)
        subprocess.run(['tar', '-x', '-C', source], input=git('archive', commit), check=True)
        options = [f'-DRECOUP_{name}=OFF' for name in ('TESTS', 'BENCH', 'EXAMPLES', 'LTO')]
        for words in (['-S', source, '-B', binary, '-DCMAKE_BUILD_TYPE=Debug',
                       '-DCMAKE_C_FLAGS_DEBUG=-O1', *options],
                      ['--build', binary, '--target', 'recoup', '-j', str(os.cpu_count() or 1)]):
            subprocess.run(['cmake', *words], check=True, stdout=subprocess.DEVNULL)
    return binary / 'recoup'
