# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs the recoup executable that is the test's first argument."""
import json
import pathlib
import subprocess
import sys
import tempfile
import unittest


def recoup(*words):
    return subprocess.run([sys.argv[1], *map(str, words)], text=True, capture_output=True)


def as_json(*words):
    done = recoup(*words, '--format', 'json')
    assert done.stdout, done.stderr
    return json.loads(done.stdout)


def simulate(scenario, *sets, crash=None, seed=1):
    faults = 'faults=[{%s, kill: jobmanager}]' % crash if crash else 'faults=[]'
    options = [word for one in (faults, *sets) for word in ('--set', one)]
    return as_json('run', scenario, '--seed', seed, *options)


class Case(unittest.TestCase):
    def new_folder(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        return pathlib.Path(folder.name)

    def import_job(self, path, *options):
        """Returns the only file that the import writes, and keeps its report."""
        folder = self.new_folder()
        done = recoup('import', path, '-o', folder, *options)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.report = done.stdout
        (scenario,) = folder.iterdir()
        return scenario


def main():
    unittest.main(argv=sys.argv[:1], verbosity=2)
