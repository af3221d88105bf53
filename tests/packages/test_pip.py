#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""pip builds and installs Recoup from a git URL, and names missing system packages."""
import json
import os
import shutil
import subprocess
import sys

from support import FULL, expect, follow_manual, main, run
from test_from_git import repository


def missing_libraries(pip, source, folder):
    (folder / 'no-libraries').mkdir()
    done = subprocess.run([*pip, source], text=True, capture_output=True, check=False,
                          env={**os.environ, 'PKG_CONFIG_LIBDIR': str(folder / 'no-libraries')})
    expect(done.returncode != 0 and
           'sudo apt-get install libxxhash-dev libyaml-dev libgsl-dev' in done.stderr,
           done.stdout + done.stderr)


def missing_compiler(build, folder):
    cmake = shutil.which('cmake')
    compiler = build.variable('CMAKE_C_COMPILER')
    for name, is_missing in ('absent-gcc -pthread', True), (shutil.which(compiler), False):
        done = subprocess.run([cmake, '-P', build.source / 'cmake' / 'RecoupRequirements.cmake'],
                              env={'PATH': str(folder), 'CC': name}, text=True,
                              capture_output=True, check=False)
        expect(('found no C compiler' if is_missing else 'apt-get install')
               in ' '.join(done.stderr.split()), done.stderr)


def old_compiler(build, folder):
    script = folder / 'compiler.cmake'
    script.write_text(f'include("{build.source}/cmake/RecoupRequirements.cmake")\n'
                      'recoup_check_compiler()\n')
    cases = (15, 'OFF', True), (16, 'OFF', False), (12, 'ON', False)
    for version, is_library, is_rejected in cases:
        done = subprocess.run(['cmake', '-DCMAKE_C_COMPILER_ID=GNU',
                               f'-DCMAKE_C_COMPILER_VERSION={version}.1',
                               f'-DRECOUP_LIBRARY_ONLY={is_library}', '-P', script],
                              text=True, capture_output=True, check=False)
        expect((done.returncode != 0, 'needs GCC 16' in done.stderr) == (is_rejected, is_rejected),
               done.stderr)


def test(build, folder):
    source, programs = folder / 'recoup', folder / 'environment' / 'bin'
    repository(build, source)
    run([sys.executable, '-m', 'venv', programs.parent])
    pip = [programs / 'pip', 'install', '--disable-pip-version-check']
    missing_libraries(pip, source, folder)
    missing_compiler(build, folder)
    old_compiler(build, folder)
    # Other tests cover the optimized build, which takes three times as long.
    run([*pip, f'git+{source.as_uri()}'],
        extra={'SKBUILD_CMAKE_DEFINE': 'CMAKE_C_FLAGS_RELEASE=-O0 -DNDEBUG;RECOUP_LTO=OFF'})
    run([programs / 'recoup', 'examples', folder / 'examples'])
    command = ['run', 'my-job.yaml', '--format', 'json']
    expected = json.loads(run([build.folder / 'recoup', *command], cwd=folder / 'examples'))
    script = 'import recoup; print(recoup.run("my-job.yaml")["fingerprint"])'
    found = run([programs / 'python', '-c', script], cwd=folder / 'examples').strip()
    expect(found == expected['fingerprint'], found)
    run([programs / 'recoup', 'run', 'tpcds/q72-defaults'], cwd=folder)
    follow_manual(build, programs / 'recoup', 'docs/getting-started.md')
    if FULL:
        follow_manual(build, programs / 'recoup', 'docs/tutorial.md')
    return 'installed the program and the module'


if __name__ == '__main__':
    main(test)
