#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""The screens of a job with a committer show its bad runs, and raise no false alarm.

    test_sink_screens.py RECOUP
"""
import workspace

JOB = """version: 1
name: job
profile: flink-1.20
config-file: flink.yaml
cluster: {{workers: 2, slots: 2}}
job:
  fixed-parallelism: true
  stages:
    - {{name: write, parallelism: 12, duration: {{lognormal: {{median: 2 min, sigma: 0.3}}}}}}
    - {{name: commit, parallelism: 12, duration: 250 ms, sink: filesystem,
       inputs: [{{from: write, exchange: {exchange}}}]}}
faults: [{{at: {{uniform: {{from: 0%, to: 100%}}}}, kill: jobmanager}}]
"""
SWEEP = """version: 1
name: s
scenario: job.yaml
replications: 20
axes: [{path: cluster.workers, values: [2, 4]}]
"""


class Screens(workspace.Workspace):
    def job(self, exchange):
        self.configure({**workspace.ADVISED, 'high-availability.zookeeper.quorum': 'zk:2181'})
        self.write('job.yaml', JOB.format(exchange=exchange))
        self.write('sweep.yaml', SWEEP)

    def test_compaction_is_advised_only_to_a_job_without_it(self):
        for exchange, is_advised in ('pointwise', True), ('all-to-all', False):
            self.job(exchange)
            self.output('lint', 'job.yaml', codes=(int(is_advised),))
            self.assertIn('SINK-TWICE', self.errors)
            self.assertEqual('enableCompact' in self.errors, is_advised, self.errors)

    def test_the_first_line_on_conditions_has_the_bad_runs(self):
        self.job('pointwise')
        first = self.output('sweep', 'sweep.yaml', '--db', 'a.db', codes=(0, 1)).split('\n\n')[0]
        [(bad,)] = self.sql('a.db', "SELECT sum(job_outcome != 'finished') AS n FROM v_run "
                                    'GROUP BY point_id ORDER BY n DESC LIMIT 1')
        self.assertGreater(bad, 0)
        self.assertRegex(' '.join(first.split()), rf'With \S+, {bad} of 20 runs')


if __name__ == '__main__':
    workspace.main()
