#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The program of each package works in an empty root or prefix, and computes the same.

An installation by CMake, the Debian package and the archive each get a folder of their own. The
program there runs the main job and a sweep by the names of installed scenarios. The one of the
archive does so in a root that holds nothing else, where the test may change its root.
"""
import json
import os
import re

from support import Failure, expect, main, run

JOB, SWEEP = 'tpcds/q72-defaults', 'sweeps/flush-interval'


def by_cmake(build, folder):
    run(['cmake', '--install', build.folder, '--prefix', folder, '--component', 'program'])
    for page in ('share/man/man1/recoup-run.1', 'share/bash-completion/completions/recoup',
                 'share/zsh/site-functions/_recoup', 'share/fish/vendor_completions.d/recoup.fish',
                 'share/doc/recoup/GPL-3.0-or-later.txt', 'share/recoup/scenarios/schema.json'):
        expect((folder / page).stat().st_size > 0, page)
    expect((folder / 'share/recoup/slurm/submit-sweep').stat().st_mode & 0o111, 'submit-sweep')
    expect(not (folder / 'include').exists(), 'the library came with the program')
    return [folder / 'bin' / 'recoup']


def libraries(program):
    """For each library that a program names, Debian's names of the packages that hold it."""
    named = re.findall(r'NEEDED +(\S+)', run(['objdump', '-p', program]))
    found = [path for name, path in re.findall(r'(\S+) => (/\S+)', run(['ldd', program]))
             if name in named]
    # A library may be known by its path without /usr, which is a link today.
    owners = [run(['dpkg', '-S', '*/' + os.path.basename(os.path.realpath(path))])
              for path in found]
    # Packages for other processors may hold a library of the same name.
    return [{line.split(':')[0] for line in owner.splitlines()} for owner in owners]


def by_debian(build, folder):
    package = build.package('recoup_*.deb')
    run(['dpkg-deb', '-x', package, folder])
    program = folder / 'usr' / 'bin' / 'recoup'
    depends = run(['dpkg-deb', '-f', package, 'Depends'])
    needed = libraries(program)
    named = set(re.findall(r'[\w.+-]+', depends))
    expect(needed and all(owners & named for owners in needed),
           'needs %s, depends on %s' % (needed, depends))
    return [program]


def by_archive(build, folder):
    run(['tar', '-xzf', build.package('recoup-*.tar.gz'), '-C', folder, '--strip-components=1'])
    program = folder / 'bin' / 'recoup'
    expect('no dynamic section' in run(['readelf', '-d', program]), 'the program is not static')
    (folder / 'work').mkdir()
    if os.geteuid() == 0:
        return ['chroot', folder, '/bin/recoup']
    print('skipped: the static program in an empty root folder, because chroot needs root')
    return [program]


def results(program, work, name):
    """What must be the same, however it was installed: the fingerprint, and the sweep's hash."""
    job = json.loads(run([*program, 'run', JOB, '--format', 'json'], cwd=work))
    expect(job['job']['state'] == 'FINISHED', job['job'])
    run([*program, 'sweep', SWEEP, '--db', name], cwd=work)
    return job['fingerprint'], run([*program, 'sweep', '--hash', name], cwd=work)


def version(program):
    lines = run([*program, '--version']).splitlines()
    patterns = (r'recoup \d+\.\d+\.\d+', r'commit ([0-9a-f]{12}(\+changes)?|unknown)',
                r'model \d+', r'profiles flink-1\.20, hardened(, flink-2\.\d)+',
                r'source-digest [0-9a-f]{16}')
    for line, pattern in zip(lines, patterns):
        expect(re.fullmatch(pattern, line), 'line of --version: %s' % line)
    expect(len(lines) == 5, lines)
    return lines


def test(build, folder):
    found = {}
    for install in (by_cmake, by_debian, by_archive):
        root = folder / install.__name__
        root.mkdir()
        program = install(build, root)
        found[install.__name__] = (results(program, root, 'flush.db'), version(program))
    if len(set(map(str, found.values()))) != 1:
        raise Failure('the packages differ: %s' % found)
    return 'three installations, one result: %s' % found['by_cmake'][0][0]


if __name__ == '__main__':
    main(test)
