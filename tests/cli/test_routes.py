#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every route to a scenario's runs gives the same results, for generated faults and overrides.

    test_routes.py RECOUP

The reference is `run --runs` on a file that has the overrides written into it, so it does not rest
on the code that applies them. The others are `run --runs` with --set, `sweep JOB`, a sweep file and
a baseline. The sweeps are read with SQL. Their recommendations and reasons must also be the same
in SQL, JSON and on the screen, whether they were stored or are made again.
"""
import copy
import json
import random
import re

from workspace import ADVISED, FULL, Workspace, main

SCENARIOS = 60 if FULL else 8
RUNS = 6
ANY = (0, 1, 4)
JOB = {'version': 1, 'name': 'job', 'config-file': 'flink.yaml',
       'cluster': {'workers': 3, 'slots': 2},
       'job': {'fixed-parallelism': True, 'stages': [
           {'name': 'scan', 'parallelism': 12, 'source': {'connector': 'filesystem', 'splits': 48},
            'duration': {'lognormal': {'median': '4 min', 'sigma': 0.4}}},
           {'name': 'join', 'parallelism': 12, 'inputs': [{'from': 'scan'}],
            'duration': {'lognormal': {'median': '5 min', 'sigma': 0.4}}}]}}
EFFECTS = [{'kill': 'jobmanager'}, {'kill': 'jobmanager'}, {'terminate': 'jobmanager'},
           {'freeze': 'jobmanager', 'for': {'uniform': {'from': '5 s', 'to': '90 s'}}},
           {'kill': 'taskmanager'}, {'fail': 'ENOSPC', 'for': '2 min'},
           {'freeze': 'storage', 'for': '1 min'}]
CRASH = {'at': {'uniform': {'from': '0%', 'to': '100%'}}, 'kill': 'jobmanager'}


def generate_faults(generator):
    faults = []
    for index in range(generator.randint(1, 3)):
        name = {'name': f'f{index}'} if generator.random() < 0.5 else {}
        key = 'every' if generator.random() < 0.3 else 'at'
        faults.append(name | {key: generate_time(generator, key)} | generator.choice(EFFECTS))
    return faults


def generate_time(generator, key):
    return f'{generator.randint(420, 900)} s' if key == 'every' else f'{generator.randint(5, 95)}%'


def generate_override(generator, faults):
    """A path and a value for the trigger of one fault, and the faults that result."""
    index = generator.randrange(len(faults))
    key = 'every' if 'every' in faults[index] else 'at'
    item = faults[index].get('name', index) if generator.random() < 0.5 else index
    changed = copy.deepcopy(faults)
    while changed == faults:
        changed[index][key] = generate_time(generator, key)
    return f'faults.{item}.{key}', changed[index][key], changed, is_of_jobmanager(faults[index])


def is_of_jobmanager(fault):
    return 'jobmanager' in fault.values()


def has_many_failures(faults):
    return sum(1 + ('every' in fault) for fault in faults if is_of_jobmanager(fault)) > 1


def with_crash(faults):
    return [CRASH, *(fault for fault in faults if not is_of_jobmanager(fault))]


class Routes(Workspace):
    def scenario(self, name, faults):
        self.write(name, json.dumps(JOB | {'faults': faults}))
        return name

    def run_route(self, *words):
        runs = self.json('run', *words, '--runs', RUNS, '--failure', 'scenario', codes=ANY)['runs']
        return {run['seed']: (run['outcome'], run['metrics']['job_lost_work_ns']) for run in runs}

    def reference(self, faults):
        return self.run_route(self.scenario('reference.yaml', faults))

    def sweep_route(self, *words):
        """The first runs of each point without fixes, and the screen."""
        (self.folder / 'out.db').unlink(missing_ok=True)
        said = self.recoup('sweep', *words, '--db', 'out.db', codes=ANY)
        points = {}
        for point, seed, outcome, lost in self.sql(
                'out.db', 'SELECT point_id, seed, job_outcome, job_lost_work_ns FROM run '
                          f'WHERE replication < {RUNS}'):
            points.setdefault(point, {})[seed] = (outcome, lost)
        return list(points.values()), said

    def baseline_route(self, name):
        (self.folder / 'baselines' / 'job.yaml').unlink(missing_ok=True)
        self.recoup('bless', name, '--runs', RUNS, '--why', 'A test.')
        text = (self.folder / 'baselines' / 'job.yaml').read_text()
        rows = re.findall(r'- \[(\d+), ([\w-]+), -?\d+, (\d+)',
                          text.partition('\n  scenario:\n')[2])
        return {int(seed): (outcome, int(lost)) for seed, outcome, lost in rows}

    def compare_default_sweep(self, faults, changed, is_own, *words):
        """`sweep JOB` has the scenario's faults, or a crash and a sentence that says so."""
        points, said = self.sweep_route('job.yaml', '--runs', RUNS, '--verbose', *words)
        keeps = is_own or has_many_failures(faults)
        self.assertIn(self.reference(changed if keeps else with_crash(changed)), points)
        if keeps:
            self.assertNotIn('in place of', said)
        elif any(map(is_of_jobmanager, faults)):
            self.assertRegex(said, 'in place of|with a JobManager crash at random times')

    def compare(self, generator):
        faults = generate_faults(generator)
        path, value, changed, is_own = generate_override(generator, faults)
        self.scenario('job.yaml', faults)
        expected = self.reference(changed)
        setting = ('--set', f'{path}={value}')
        steady = ('--vary', 'min-pause=3min')
        self.assertEqual(self.run_route('job.yaml', *setting), expected)
        self.write('sweep.yaml', json.dumps({
            'version': 1, 'name': 'sweep', 'scenario': 'job.yaml', 'failure': 'scenario',
            'axes': [{'path': path, 'values': [value]}], 'replications': RUNS}))
        self.assertEqual(self.sweep_route('sweep.yaml')[0], [expected])
        self.assertIn(expected, self.sweep_route('job.yaml', '--runs', RUNS, *steady, *setting,
                                                 '--failure', 'scenario')[0])
        self.compare_default_sweep(faults, faults, False, *steady)
        self.compare_default_sweep(faults, changed, is_own, *steady, *setting)
        self.compare_default_sweep(faults, changed, is_own, '--vary', f'{path}={value}')

        points, _ = self.sweep_route('job.yaml', '--runs', RUNS, *steady, *setting,
                                     '--failure', 'crash')
        self.assertEqual(f'{path} is not used' in self.errors, is_own)
        self.assertIn(self.reference(with_crash(changed)), points)

        recorded = self.baseline_route(self.scenario('job.yaml', changed))
        is_covered = (len(changed) == 1 and 'at' in changed[0]
                      and bool({'kill', 'terminate'} & changed[0].keys()))
        self.assertEqual(recorded, {} if is_covered else expected)

    def decision(self, database, *words):
        result = self.json('recommend', database, *words, codes=ANY)
        return (result['status'], result['balanced']['values']['min-pause'],
                [(line['key'], line['value'], line['cost']) for line in result['lines']],
                sorted((row['point'], row['verdict'], row['reason']) for row in result['rows']))

    def compare_decisions(self, generator):
        self.scenario('job.yaml', generate_faults(generator))
        values = ','.join(generator.sample(['0s', '10s', '1min', '10min', '30min'], 3))
        job = ('job.yaml', '--runs', 2 * RUNS, '--vary', f'min-pause={values}')
        for name in ('job.db', 'file.db', 'merged.db'):
            (self.folder / name).unlink(missing_ok=True)
        screen = self.recoup('sweep', *job, codes=ANY)
        expected = self.decision('job.db')
        _, pause, _, rows = expected
        self.assertEqual(rows, sorted(self.sql(
            'job.db', 'SELECT label, verdict, reason FROM v_setting JOIN point ON id = point_id')))
        self.recoup('merge', 'merged.db', 'job.db')
        self.assertEqual(self.decision('merged.db'), expected)
        has_best = any(verdict in ('recommended', 'best') for _, verdict, _ in rows)
        self.assertEqual(bool(re.search(f'{pause} (current, )?best', screen)), has_best, screen)
        self.write('sweep.yaml', self.output('sweep', *job, '--print-sweep'))
        self.recoup('sweep', 'sweep.yaml', '--db', 'file.db', codes=ANY)
        self.assertEqual(self.decision('file.db'), expected)

    def test_the_routes_recommend_the_same(self):
        self.configure(ADVISED)
        for seed in range(SCENARIOS // 2):
            with self.subTest(seed=seed):
                self.compare_decisions(random.Random(seed))

    def test_the_routes_agree(self):
        self.configure(ADVISED)
        for seed in range(SCENARIOS):
            with self.subTest(seed=seed):
                self.compare(random.Random(seed))


if __name__ == '__main__':
    main()
