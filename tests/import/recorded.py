#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Imports recorded jobs and compares what the simulation makes of them with the recordings.

    recorded.py RECOUP ROOT [--data FOLDER]

FOLDER, by default $RECOUP_TEST_DATA, contains two queries of NDS on Spark and a Spark event log
(NVIDIA/spark-rapids-tools, Apache-2.0), workflows of WfCommons (wfcommons/WfInstances, LGPL-3.0),
answers of Flink's REST API (apache/flink, Apache-2.0). Their subfolders are spark-nds, wfinstances
and flink-rest. Exit 77 if no folder is given.
"""
import argparse
import glob
import heapq
import json
import os
import re
import subprocess
import sys
import tempfile

DIFFERENCE_MAX = 0.05
STRUCTURE = r'(?:workers|slots|name|parallelism|splits|from|exchange): [\w-]+'


def load(path):
    with open(path, encoding='utf-8') as stream:
        return json.load(stream)


class Checker:
    def __init__(self, recoup, root, data, folder):
        self.recoup, self.root, self.data, self.folder = recoup, root, data, folder
        self.bad = 0

    def check(self, good, message):
        print('%s  %s' % ('ok  ' if good else 'BAD ', message))
        self.bad += not good

    def bring(self, name, *files):
        """The path of the scenario that these files become."""
        paths = [os.path.join(self.data, one) for one in files]
        done = subprocess.run([self.recoup, 'import', *paths, '-o', self.folder], text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.check(done.returncode == 0, 'import %s' % ' '.join(files))
        if done.returncode != 0:
            print(done.stdout)
        return os.path.join(self.folder, name + '.yaml')

    def makespan_ns(self, path, *sets):
        """Without faults."""
        options = [word for one in ('faults=[]', *sets) for word in ('--set', one)]
        done = subprocess.run([self.recoup, 'run', path, '--format', 'json', *options], text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.PIPE)
        result = json.loads(done.stdout)
        self.check(result['job']['state'] == 'FINISHED', 'it finishes')
        return result['job']['makespan_ns']


def part(path, key):
    """The lines of a top-level key of a scenario, without comments."""
    with open(path, encoding='utf-8') as stream:
        text = stream.read()
    found = re.search(r'^%s:\n((?: .*\n)+)' % key, text, re.MULTILINE)
    return re.sub(r' +#.*', '', found.group(1)) if found else None


def check_query(checker, query, measured_s):
    path = checker.bring('nds_' + query, 'spark-nds/nds_%s_stages.csv' % query,
                         'spark-nds/nds_%s_tasks.csv' % query)
    simulated_s = checker.makespan_ns(path) / 1e9
    checker.check(abs(simulated_s / measured_s - 1) <= DIFFERENCE_MAX,
                  '%s: simulated %.1f s, measured %.1f s' % (query, simulated_s, measured_s))
    committed = os.path.join(checker.root, 'scenarios', 'tpcds', query + '-base.yaml')
    for key in ('cluster', 'job'):
        found, wanted = (re.findall(STRUCTURE, part(one, key)) for one in (path, committed))
        checker.check(found and found == wanted,
                      '%s: %s is that of scenarios/tpcds/%s-base.yaml' % (query, key, query))


def list_schedule_ns(workflow):
    """The end of a greedy schedule: a free core takes the first task that can run."""
    tasks = workflow['specification']['tasks']
    takes = {task['id']: round(task['runtimeInSeconds'] * 1e9)
             for task in workflow['execution']['tasks']}
    machines = workflow['execution']['machines']
    free = sum(machine['cpu']['coreCount'] for machine in machines)
    rank = {task['id']: i for i, task in enumerate(tasks)}
    missing = {task['id']: len(task['parents']) for task in tasks}
    children = {task['id']: task['children'] for task in tasks}
    ready = sorted((rank[name], name) for name, count in missing.items() if count == 0)
    running, now = [], 0
    while ready or running:
        while ready and free > 0:
            name = heapq.heappop(ready)[1]
            heapq.heappush(running, (now + takes[name], name))
            free -= 1
        now = running[0][0]
        while running and running[0][0] == now:
            free += 1
            for child in children[heapq.heappop(running)[1]]:
                missing[child] -= 1
                if missing[child] == 0:
                    heapq.heappush(ready, (rank[child], child))
    return now


def check_workflows(checker):
    files = [path for path in sorted(glob.glob(os.path.join(checker.data, 'wfinstances', '*.json')))
             if 'workflow' in load(path)]
    checker.check(len(files) > 0, '%d workflows' % len(files))
    for path in files:
        name = os.path.splitext(os.path.basename(path))[0]
        scenario = checker.bring(name, os.path.relpath(path, checker.data))
        wanted = list_schedule_ns(load(path)['workflow'])
        found = checker.makespan_ns(scenario, 'storage=ideal', 'network.latency=0 s')
        checker.check(found == wanted,
                      '%s: %d ns, by a list schedule %d ns' % (name, found, wanted))


def check_samples(checker):
    for name in ('archive-assembled', 'vertex', 'subtasktimes', 'taskmanagers'):
        path = checker.bring(name, 'flink-rest/%s.json' % name)
        checker.makespan_ns(path)
    path = checker.bring('aqeshuffle_eventlog', 'spark-nds/aqeshuffle_eventlog.zstd')
    jobs = part(path, 'job')
    checker.check(re.findall(r'parallelism: (\d+)', jobs) == ['6', '6', '13', '1'] and
                  re.findall(r'from: (\S+),', jobs) == ['stage-0', 'stage-1', 'stage-4'],
                  'the event log has a join of two scans, and a result')


def main():
    parser = argparse.ArgumentParser(usage=__doc__)
    parser.add_argument('recoup')
    parser.add_argument('root')
    parser.add_argument('--data', default=os.environ.get('RECOUP_TEST_DATA'))
    arguments = parser.parse_args()
    if not arguments.data:
        print('skipped: set RECOUP_TEST_DATA to the folder of the third-party recordings')
        return 77
    recoup, root, data = map(os.path.abspath, (arguments.recoup, arguments.root, arguments.data))
    if not os.path.isdir(os.path.join(data, 'spark-nds')):
        parser.error('%s has no folder spark-nds' % data)
    with tempfile.TemporaryDirectory() as folder:
        checker = Checker(recoup, root, data, folder)
        check_query(checker, 'q72', 70.2)
        check_query(checker, 'q88', 248.7)
        check_workflows(checker)
        check_samples(checker)
    return 1 if checker.bad else 0


if __name__ == '__main__':
    sys.exit(main())
