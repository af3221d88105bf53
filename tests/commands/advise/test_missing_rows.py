# SPDX-License-Identifier: GPL-3.0-or-later
"""The advice never leaves a job with a recovery that loses rows."""
import pathlib
import re
import shutil
import unittest

import wording
from support import RECOVERY, Case, unwrapped

FEATURES = pathlib.Path(__file__).resolve().parents[2] / 'records' / 'cases' / 'features'
AUTO = 'execution.batch.adaptive.auto-parallelism.enabled'
QUICK = ('--runs=10', '--no-tune')


class Advice(Case):
    def setUp(self):
        super().setUp()
        shutil.copytree(FEATURES, self.user.folder, dirs_exist_ok=True)
        self.user.write('off.yaml', self.user.read('fixed.yaml').replace(f'{RECOVERY}: true\n', ''))

    def advise(self, job, config, *options):
        return self.user.run('advise', job, f'--config={config}', *QUICK, *options,
                             codes=(0, 1)).stdout

    def written(self, job, config, *options):
        """The options after --write, with which the job's own crash must lose no row."""
        self.user.write('new.yaml', self.user.read(config))
        self.advise(job, 'new.yaml', '--write', *options)
        run = self.user.json('run', job, '--config=new.yaml', *options)
        self.assertEqual(run['job']['outcome'], 'finished')
        return dict(line.split(': ', 1) for line in self.user.read('new.yaml').splitlines()
                    if line[:1].isalpha())

    def test_a_forward_edge_gets_its_fix_with_job_recovery(self):
        plain = '--set=job.stages.commit.commits=false'
        for config in ('off.yaml', 'fixed.yaml'):
            for maximum in (4, 128):
                options = self.written('forward.yaml', config, plain,
                                       f'--set=job.stages.commit.max-parallelism={maximum}')
                self.assertEqual((options[RECOVERY], options[AUTO]), ('true', 'false'))

    def test_a_file_sink_never_gets_job_recovery_alone(self):
        for config in ('off.yaml', 'fixed.yaml'):
            options = self.written('forward.yaml', config)
            self.assertEqual(RECOVERY in options, AUTO in options)

    def test_flink_2_keeps_auto_parallelism(self):
        self.assertNotIn(AUTO, self.written('forward.yaml', 'off.yaml', '--set=profile=flink-2.3'))

    def test_a_sink_that_overwrites_gets_no_job_recovery(self):
        for job, option in (('publish.yaml', '--overlay=overwrite.sql'),
                            ('publish.yaml', '--set=job.overwrite=true'),
                            ('write.yaml', '--set=job.stages.write.sink=output-format')):
            for config in ('off.yaml', 'fixed.yaml'):
                self.assertEqual(self.written(job, config, option).get(RECOVERY, 'false'), 'false')

    def test_the_headline_warns_if_job_recovery_is_enabled(self):
        screen = self.advise('forward.yaml', 'fixed.yaml')
        wording.check('The opening names the rows that can be lost', wording.opening(screen))
        verbose = self.user.run('advise', 'forward.yaml', '--config=fixed.yaml', '--no-tune',
                                '--verbose').stdout
        wording.check('The fix names its benefit and its cost',
                      wording.comments(verbose).partition(' (FORWARD-EDGE)')[0])
        self.assertNotIn('your decision', screen)

    def test_an_open_risk_is_in_the_verdict(self):
        self.assertIn('The output is not tested', self.advise('publish.yaml', 'off.yaml'))
        known = self.advise('publish.yaml', 'off.yaml', '--set=job.overwrite=false')
        self.assertIn(f'{RECOVERY}: true', known)
        self.assertNotIn('OVERWRITE', known)

    def test_an_open_risk_is_named_if_job_recovery_is_enabled(self):
        self.assertRegex(self.advise('publish.yaml', 'fixed.yaml'),
                         r'\nCheck (.*\n )*.*\(OVERWRITE\)')

    def test_commands_warn_even_if_no_run_loses_rows(self):
        self.user.write('a.yaml', 'config-file: fixed.yaml\n' + self.user.read(
            'publish.yaml').replace('publish: 1 min', 'publish: 1 ms\n  overwrite: true').replace(
            '10 min 30 s', '1 min'))
        for command in ('bless --why=First.', 'check', 'run', 'run --runs=4',
                        'sweep --runs=4 --vary=min-pause=1s', 'advise --drill --config=fixed.yaml'):
            screen = self.user.run(*command.split(), 'a.yaml', codes=(0, 1)).stdout
            self.assertIn('rows (OVERWRITE)', unwrapped(screen), command)
        self.assertIn('the fixes disable job recovery',
                      unwrapped(self.user.run('recommend', 'a.db').stdout))

    def test_a_lucky_run_warns_of_an_input_format(self):
        hudi = ('write.yaml', '--set=job.stages.read.source={connector: hudi}')
        screen = self.user.run('run', *hudi, '--config=fixed.yaml', codes=(1,)).stdout
        self.assertNotIn('WRONG OUTPUT', screen)
        self.assertIn('(INPUT-TWICE)', unwrapped(screen))
        self.assertNotIn('INPUT-TWICE', self.user.run('run', *hudi, '--config=off.yaml').stdout)

    def test_no_warning_suggests_a_recovery_that_the_advice_disables(self):
        command = ('run', 'write.yaml', '--config=off.yaml')
        self.assertIn('RECOVERY-OFF', self.user.run(*command).stderr)
        self.user.write('hudi.sql', "CREATE TABLE h (a INT) WITH ('connector' = 'hudi');\n"
                                    'INSERT INTO t SELECT a FROM h;\n')
        for option in ('--set=job.stages.read.source={connector: hudi}', '--overlay=hudi.sql',
                       '--set=job.caches-result=true', '--set=job.overwrite=true',
                       '--set=job.stages.write.sink=output-format'):
            self.assertNotIn('RECOVERY-OFF', self.user.run(*command, option).stderr, option)

    def test_lint_reports_disabled_recovery_once(self):
        command = ('lint', 'write.yaml', '--set=config-file=off.yaml')
        self.assertEqual(self.user.run(*command).stderr.count('RECOVERY-OFF'), 1)

    def test_saved_bytes_are_no_reason_to_disable_recovery(self):
        screen = self.advise('job.yaml', 'fixed.yaml', '--set=job.caches-result=true')
        self.assertIn(f'{RECOVERY}: false', screen)
        self.assertNotIn('bytes', wording.opening(screen))

    def test_a_file_sink_in_one_stage_is_not_simulated(self):
        done = self.user.run('run', 'job.yaml', '--config=fixed.yaml',
                             '--set=job.stages.sum.parallelism=auto',
                             '--set=job.stages.sum.sink=filesystem',
                             '--set=job.stages.sum.inputs.0.exchange=all-to-all', codes=(1,))
        self.assertIn("cannot show FORWARD-EDGE for 'sum'", done.stderr)
        self.assertNotIn('cannot show',
                         self.user.run('run', 'forward.yaml', '--config=fixed.yaml',
                                       codes=(1,)).stderr)

    def test_the_edges_of_icebergs_sink_v2_need_a_check(self):
        screen = self.advise('job.yaml', 'fixed.yaml', '--set=job.stages.sum.sink=iceberg')
        self.assertRegex(unwrapped(screen), r'Check .*\(FORWARD-EDGE\)')

    def test_no_job_is_tuned_to_no_pause(self):
        for name, source in ('a', ''), ('b', ', source: {connector: filesystem}'):
            self.user.write(f'{name}.yaml', f"""version: 1
name: {name}
cluster: {{workers: 2, slots: 2}}
job:
  stages: [{{name: scan, parallelism: 80, duration: {{uniform: {{from: 5 s, to: 25 s}}}}{source}}}]
""")
            self.user.run('sweep', f'{name}.yaml', '--config=fixed.yaml',
                          '--vary=min-pause=0s,3min')
            self.assertEqual(self.user.sql(f'{name}.db', 'SELECT min_pause_s FROM v_setting '
                                                         'WHERE is_recommended'), [(180,)])

    def test_the_drill_aims_at_the_sink_and_compares_the_output(self):
        screen = self.user.run('advise', '--drill', 'forward.yaml', '--config=fixed.yaml').stdout
        steps = re.split(r'(?m)^\d  ', screen)
        wording.check('The crash comes while the stage write runs', steps[2])
        wording.check('The last step compares the output', steps[-1])


if __name__ == '__main__':
    unittest.main(verbosity=2)
