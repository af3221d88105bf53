# SPDX-License-Identifier: GPL-3.0-or-later
"""Sources of Debian packages, from where this machine has its packages; needs no root."""
import glob
import os
import subprocess
import tarfile


class Absent(Exception):
    """The sources cannot be had here."""


def places() -> list[str]:
    """URI, release and component of each list of packages of Debian 12 that apt has."""
    try:
        found = subprocess.run(['apt-get', 'indextargets', '--format',
                                '$(REPO_URI) $(RELEASE) $(COMPONENT)', 'Created-By: Packages',
                                'Origin: Debian', 'Codename: bookworm'],
                               check=False, stdout=subprocess.PIPE, text=True).stdout.splitlines()
    except OSError as error:
        raise Absent('no apt-get here') from error
    if not found:
        raise Absent('apt has no list of the packages of Debian 12; run apt-get update')
    return sorted(set(found))


def fetch(folder: str, *packages: str) -> None:
    """Puts the archives of source packages, NAME=VERSION, into a folder. apt checks their
    signatures."""
    lists = os.path.join(folder, 'lists')
    os.makedirs(os.path.join(lists, 'partial'), exist_ok=True)
    os.makedirs(os.path.join(folder, 'cache', 'archives', 'partial'), exist_ok=True)
    own = os.path.join(folder, 'sources.list')
    with open(own, 'w', encoding='utf-8') as stream:
        stream.writelines('deb-src %s\n' % place for place in places())
    apt = ['apt-get', '-o', 'Dir::Etc::sourcelist=' + own, '-o', 'Dir::Etc::sourceparts=/dev/null',
           '-o', 'Dir::State::lists=' + lists, '-o', 'Dir::Cache=' + os.path.join(folder, 'cache')]
    for command in (['update'], ['source', '--download-only', *packages]):
        done = subprocess.run(apt + command, cwd=folder, stdin=subprocess.DEVNULL, check=False,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        if done.returncode != 0:
            raise Absent('the source packages cannot be fetched: %s' % done.stdout[-2000:])


def unpack(archives: str, pattern: str, folder: str) -> str:
    """Unpacks the archive that matches into `folder`, once; the folder that it held."""
    if not os.path.isdir(folder):
        found = sorted(glob.glob(os.path.join(archives, pattern)))
        if not found:
            raise Absent('no archive %s' % pattern)
        os.makedirs(folder + '.new', exist_ok=True)
        with tarfile.open(found[0]) as archive:
            # Older versions of Python know no filter; what apt fetched is signed.
            if hasattr(tarfile, 'data_filter'):
                setattr(archive, 'extraction_filter', getattr(tarfile, 'data_filter'))
            archive.extractall(folder + '.new')
        os.rename(folder + '.new', folder)
    return os.path.join(folder, os.listdir(folder)[0])
