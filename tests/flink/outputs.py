# SPDX-License-Identifier: GPL-3.0-or-later
"""A small job on a healthy cluster, and SQL scripts that write to each kind of sink."""
import pathlib
import re
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.append(str(ROOT / 'tests' / 'commands' / 'advise'))

from support import RECOVERY, SAFE, Case  # noqa: E402

PAUSE = 'execution.batch.job-recovery.snapshot.min-pause'
HEALTHY = {**SAFE, 'restart-strategy.type': 'exponential-delay',
           'restart-strategy.exponential-delay.attempts-before-reset-backoff': 30,
           'high-availability.zookeeper.client.tolerate-suspended-connections': 'true',
           'env.java.opts.jobmanager': '-Xrs', 'execution.target': 'remote'}
APPLICATION = {'execution.target': 'kubernetes-application'}
# Iceberg's Sink V2 passes only if the release is known.
RELEASE = {'kubernetes.container.image.ref': 'flink:1.20.5'}
OFF = {RECOVERY: 'false'}
TIER = {'taskmanager.network.hybrid-shuffle.external-remote-tier-factory.class':
        'org.apache.celeborn.plugin.flink.tiered.CelebornTierFactory',
        'execution.batch-shuffle-mode': 'ALL_EXCHANGES_HYBRID_FULL',
        'jobmanager.partition.hybrid.partition-data-consume-constraint': 'ALL_PRODUCERS_FINISHED'}
JOB = """version: 1
name: job
profile: flink-1.20
config-file: [flink.yaml, job.sql]
job:
  fixed-parallelism: true
  publish: 10 s
  stages:
    - {name: scan, parallelism: 4, duration: 5 min, source: {connector: filesystem}}
    - {name: write, parallelism: 8, duration: 5 min, inputs: [{from: scan}]}
cluster: {workers: 2, slots: 2}
faults: [{at: 80%, kill: jobmanager}]
"""
COMMITTED = JOB.replace(
    'cluster:', '    - {name: commit, parallelism: 8, duration: 1 s, inputs: [write]}\ncluster:')
SOURCE = "CREATE TEMPORARY TABLE s (n INT) WITH ('connector' = 'filesystem');\n"
INTO = 'INSERT INTO t SELECT * FROM s;'
OVERWRITE = 'INSERT OVERWRITE t SELECT * FROM s;'
KEY = ', PRIMARY KEY (n) NOT ENFORCED'
EXACTLY_ONCE = ", 'sink.delivery-guarantee' = 'exactly-once'"


def catalog(kind):
    return f"CREATE CATALOG c WITH ('type' = '{kind}'); USE CATALOG c; {SOURCE}"


def table(connector, options='', key=''):
    return f"{SOURCE}CREATE TABLE t (n INT{key}) WITH ('connector' = '{connector}'{options});\n"


class OutputCase(Case):
    def given(self, script='', options=None, job=JOB):
        lines = (f'{key}: {value}\n' for key, value in (HEALTHY | (options or {})).items() if value)
        self.user.write('flink.yaml', ''.join(lines))
        self.user.write('job.sql', script or SOURCE)
        # The script decides the source, unless it only reads files.
        if re.search(r"TABLE s \(n INT\) WITH \('connector' = '(upsert-)?kafka'", script):
            job = job.replace(', source: {connector: filesystem}', '')
        self.user.write('job.yaml', job)

    def lint(self, *changes):
        return self.user.json('lint', 'job.yaml', *(f'--set={each}' for each in changes))

    def findings(self, *changes):
        # The jobs have constant durations, which have nothing to do with their output.
        return {each['rule']: each for each in self.lint(*changes)['advice']
                if each['rule'] != 'EQUAL-DURATIONS'}

    def codes(self, *options):
        """The exit codes of `lint` with and without the job."""
        return tuple(self.user.run('lint', *options, *files, codes=(0, 1, 4)).returncode
                     for files in (['job.yaml'], ['--config=flink.yaml', '--overlay=job.sql']))

    def strict(self):
        return self.codes('--strict')

    def advise(self, *arguments):
        done = self.user.run('advise', 'job.yaml', '--no-tune', '--runs=10', *arguments)
        return ' '.join(done.stdout.split())

    def advised_recovery(self, job='job.yaml', *arguments):
        advice = self.user.json('advise', job, '--no-tune', '--runs=10', *arguments)
        return {each['key']: each['value'] for each in advice['lines']}.get(RECOVERY)
