# SPDX-License-Identifier: GPL-3.0-or-later
"""The parallelism that the fix of STORE-HANG sets, and what it may cost without a failure."""
import random
import unittest

from support import RECOVERY, Case

CONFIG = '''high-availability.type: kubernetes
kubernetes.cluster-id: nightly
high-availability.storageDir: s3://flink/ha
execution.batch.adaptive.auto-parallelism.max-parallelism: {bound}
'''
JOB = '''version: 1
name: job
profile: flink-2.1
config-file: flink.yaml
cluster: {{workers: {workers}, slots: 4}}
job:
  stages:
    - {{name: scan, parallelism: 4, duration: {scan_min} min, output: 1 gb,
       source: {{connector: filesystem}}}}
    - {{name: join, parallelism: auto, recorded-parallelism: {slots}, duration: 12 min,
       output: 1 gb, inputs: [scan]}}
    - {{name: sum, parallelism: auto, {record} duration: 10 s, inputs: [join]}}
'''


class Parallelism(Case):
    def advise(self, *options):
        advice = self.user.json('advise', 'job.yaml', '--no-tune', '--runs=10', *options)
        return {each['key']: each['value'] for each in advice['lines']}

    def given(self, workers, widest, scan_min, is_recorded=True):
        record = f'recorded-parallelism: {widest},' if is_recorded else ''
        self.user.write('flink.yaml', CONFIG.format(bound=widest))
        self.user.write('job.yaml', JOB.format(workers=workers, slots=4 * workers, record=record,
                                               scan_min=scan_min))

    def test_a_short_wide_stage_gives_a_long_one_no_second_wave(self):
        for seed in range(4):
            draw = random.Random(seed)
            workers = draw.randint(2, 5)
            self.given(workers, 4 * workers + draw.randint(1, 3), draw.choice([5, 200]))
            options = self.advise()
            self.assertEqual((options.get(RECOVERY), options.get('parallelism.default')),
                             ('true', str(4 * workers)), seed)

    def test_no_fix_makes_every_run_late(self):
        # Without a record, no other parallelism can be judged. The job takes 213 min, or 220.
        self.given(4, 20, 200, is_recorded=False)
        self.assertEqual(self.advise('--deadline=4h').get('parallelism.default'), '20')
        self.assertNotIn('parallelism.default', self.advise('--deadline=216min'))


if __name__ == '__main__':
    unittest.main(verbosity=2)
