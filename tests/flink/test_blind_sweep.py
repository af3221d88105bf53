#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Today's model against the stored runs of the blind campaigns on real Flink."""
import dataclasses
import os
import pathlib
import re
import sys
import unittest

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / 'validation' / 'flink'))

import published  # noqa: E402
from advice import Recoup  # noqa: E402
from blind import CAMPAIGNS  # noqa: E402


def model(version):
    return re.search(r'model \D*(\d+)', version, re.IGNORECASE)[1]


class BlindSweep(unittest.TestCase):
    FOLDER = CAMPAIGNS / '2026-12-29'

    @classmethod
    def setUpClass(cls):
        cls.stored = published.read(cls.FOLDER).scored
        cls.recoup = Recoup(pathlib.Path(os.environ['RECOUP']).resolve(), cls.FOLDER,
                            cls.stored.setup)
        cls.today = dataclasses.replace(cls.stored, runs=[
            dataclasses.replace(run, case=run.case | {'predicted': cls.recoup.predict(run.case)})
            for run in cls.stored.runs])

    def test_the_model_misses_no_target_that_it_has_met(self):
        self.assertLessEqual(set(self.today.misses()), set(self.stored.misses()))

    def test_the_same_model_makes_the_same_predictions(self):
        frozen = model(self.stored.runs[0].case['recoup']['version'])
        if model(self.recoup.call('--version')) != frozen:
            self.skipTest(f'the predictions are those of model {frozen}')
        self.assertEqual(self.today.runs, self.stored.runs)


class BlindSettings(BlindSweep):
    FOLDER = CAMPAIGNS / '2026-12-30'


if __name__ == '__main__':
    unittest.main(verbosity=2)
