#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""scripts/slurm/submit-sweep on a real Slurm of one node, which this test starts and stops. Exit
code 77 (skipped) where Debian's slurmctld, slurmd, slurm-client or munge are missing.

--kill-node uses two nodes instead, and kills one during the sweep (validation/slurm.md)."""
import argparse
import contextlib
import ipaddress
import os
import pathlib
import re
import signal
import subprocess
import sys
import tempfile
import time

SKIPPED = 77
SECONDS_MAX = 900  # only ends what hangs
SCENARIO = """version: 1
name: job
about: A job with chance in it.
profile: flink-1.20
config: {execution.batch.job-recovery.enabled: true}
job:
  stages:
    - {name: work, parallelism: 8, duration: {uniform: {from: 1 s, to: 2 s}}}
cluster: {workers: 1, slots: 2, deploy: 0 s}
master: {start: 1 s, standby: true}
ha: {detect: 1 s}
storage: ideal
faults:
  - {at: 80%, kill: master}
"""
SWEEP = """version: 1
name: sweep
about: A question.
scenario: job.yaml
axes:
  - {path: cluster.slots, values: [2, 3, 4]}
replications: 20
"""
LONG_SCENARIO = SCENARIO.replace('parallelism: 8', 'parallelism: 800')
LONG_SWEEP = SWEEP.replace('replications: 20', 'replications: 600')
STARTED_BYTES = 1_000_000  # a shard and its journal reach this after about 100 runs
OUT = 'at 100%a.db'  # what Slurm has a meaning for, and a blank


def run(arguments, folder, environment, code=0):
    done = subprocess.run(arguments, cwd=folder, env=environment, text=True,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    if done.returncode != code:
        raise SystemExit('%s: exit code %d\n%s' % (' '.join(arguments), done.returncode,
                                                   done.stdout))
    return done.stdout


def wait_for_jobs(folder, environment):
    deadline = time.monotonic() + SECONDS_MAX
    while time.monotonic() < deadline:
        if not run(['squeue', '-h'], folder, environment).strip():
            return
        time.sleep(0.2)
    raise SystemExit('the jobs have not ended:\n' + run(['squeue'], folder, environment))


def read(folder, name):
    with open(os.path.join(folder, name), encoding='utf-8') as stream:
        return stream.read()


def check(recoup, submit, folder, environment):
    for name, text in (('job.yaml', SCENARIO), ('it\'s a sweep.yaml', SWEEP)):
        with open(os.path.join(folder, name), 'w', encoding='utf-8') as stream:
            stream.write(text)
    run([recoup, 'sweep', "it's a sweep.yaml", '--db', 'alone.db'], folder, environment)
    alone = run([recoup, 'sweep', '--hash', 'alone.db'], folder, environment)
    for left in 60, 0:
        plan = run([submit, '3', "it's a sweep.yaml", OUT], folder, environment)
        if f'Runs: {left} to do' not in plan:
            raise SystemExit('submit-sweep miscounts the remaining runs:\n' + plan)
        wait_for_jobs(folder, environment)
        log = read(folder, OUT + '.shards/merge.log')
        if run([recoup, 'sweep', '--hash', OUT], folder, environment) != alone:
            raise SystemExit('the merged database differs:\n' + log)
        if 'Runs: 0 to do, 60 done' not in log or f"sweep.yaml' --db '{OUT}'" not in log:
            raise SystemExit('the log of the merge does not end as it should:\n' + log)
    if 'invocation: 0 new' not in read(folder, OUT + '.shards/2.log'):
        raise SystemExit('shard 2 did its runs again:\n' + read(folder, OUT + '.shards/2.log'))
    pathlib.Path(folder, OUT + '.shards/4.db').touch()  # as if its node had failed at once
    run([submit, '1', "it's a sweep.yaml", OUT], folder, environment)
    wait_for_jobs(folder, environment)
    if 'The merge failed' not in read(folder, OUT + '.shards/merge.log'):
        raise SystemExit('the log of the merge does not report an empty shard')
    run([submit, 'three', "it's a sweep.yaml", OUT], folder, environment, code=2)
    run([submit, '3', 'missing.yaml', OUT], folder, environment, code=2)


def processes_of_node(slurm, node):
    """The ids of a node's slurmd, its slurmstepd and its tasks, in this test's cluster only."""
    marks = {f'SLURM_CONF={slurm}/slurm.conf'.encode(), f'SLURMD_NODENAME={node}'.encode()}
    steps, tasks = [], []
    for process in pathlib.Path('/proc').glob('[0-9]*'):
        with contextlib.suppress(OSError):
            if marks <= set((process / 'environ').read_bytes().split(b'\0')):
                tasks.append(int(process.name))
                parent = read(process, 'stat').rpartition(')')[2].split()[1]
                if read('/proc', f'{parent}/comm').strip() == 'slurmstepd':
                    steps.append(int(parent))
    if not steps:
        raise SystemExit(f'no task runs on {node}')
    return [int(read(slurm, f'slurmd-{node}.pid')), *steps, *tasks]


def kill_node(slurm, node, folder, environment):
    """Kills a node as soon as its task has stored some runs. Returns the number of that shard."""
    deadline = time.monotonic() + SECONDS_MAX
    while time.monotonic() < deadline:
        shard = run(['squeue', '-h', '-t', 'R', '-w', node, '-o', '%K'], folder, environment)
        files = pathlib.Path(folder, 'out.db.shards').glob(f'{shard.strip()}.db*')
        with contextlib.suppress(FileNotFoundError):  # a journal comes and goes
            if sum(file.stat().st_size for file in files) > STARTED_BYTES:
                break
        time.sleep(0.05)
    for pid in processes_of_node(slurm, node):
        os.kill(pid, signal.SIGKILL)
    os.remove(os.path.join(slurm, f'slurmd-{node}.pid'))
    return shard.strip()


def watch_jobs(folder, environment):
    """Prints each change of the queue until it is empty."""
    start = time.monotonic()
    shown = None
    while shown != '':
        seconds = time.monotonic() - start
        if seconds > SECONDS_MAX:
            raise SystemExit('the jobs have not ended')
        queue = run(['squeue', '-h', '-o', '%i %T %R'], folder, environment)
        if queue != shown:
            print(f'{seconds:3.0f} s:', '; '.join(queue.splitlines()) or 'no jobs', flush=True)
        shown = queue
        time.sleep(0.5)


def check_node_failure(submit, slurm, requeues, folder, environment):
    """Follows the manual after a node has failed and stays down, and prints what a user sees."""
    recoup = environment['RECOUP']
    pathlib.Path(folder, 'job.yaml').write_text(LONG_SCENARIO, encoding='utf-8')
    pathlib.Path(folder, 'sweep.yaml').write_text(LONG_SWEEP, encoding='utf-8')
    command = [submit, '3', 'sweep.yaml', 'out.db', *([] if requeues else ['--no-requeue'])]
    print(run(command, folder, environment))
    shard = kill_node(slurm, 'node2', folder, environment)
    print(f'Killed node2, which ran shard {shard}.')
    watch_jobs(folder, environment)
    log = read(folder, 'out.db.shards/merge.log')
    print(log)
    if ('No runs are left' if requeues else 'The sweep is incomplete') not in log:
        raise SystemExit('the first merge must be complete only if Slurm has requeued the task')
    if not requeues:
        print(run(command, folder, environment))
        watch_jobs(folder, environment)
        print(read(folder, 'out.db.shards/merge.log'))
    print(read(folder, f'out.db.shards/{shard}.log'))
    print(run(['sinfo'], folder, environment))
    run([recoup, 'sweep', 'sweep.yaml', '--db', 'alone.db'], folder, environment)
    merged, alone = (run([recoup, 'sweep', '--hash', name], folder, environment).strip()
                     for name in ('out.db', 'alone.db'))
    print(f'Merged: {merged}\nLocal:  {alone}')
    if merged != alone:
        raise SystemExit('the merged database differs')


def check_addresses(slurm):
    """All daemons listen, and only on loopback."""
    ports = set(map(int, re.findall(r'Port=(\d+)', read(slurm, 'slurm.conf'))))
    listening = set()
    for table in filter(os.path.exists, ('/proc/net/tcp', '/proc/net/tcp6')):
        for row in map(str.split, read('/', table).splitlines()[1:]):
            words, port = row[1].split(':')
            if row[3] == '0A' and int(port, 16) in ports:
                address = ipaddress.ip_address(b''.join(
                    int(words[i:i + 8], 16).to_bytes(4, sys.byteorder)
                    for i in range(0, len(words), 8)))
                if not address.is_loopback:
                    raise SystemExit(f'Slurm listens on {address}')
                listening.add(int(port, 16))
    if listening != ports:
        raise SystemExit(f'Slurm listens on {listening} of the ports {ports}')


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument('--recoup', required=True)
    parser.add_argument('--scripts', required=True)
    parser.add_argument('--kill-node', choices=('requeue', 'no-requeue'),
                        help='kill one of two nodes; whether Slurm may requeue its task')
    arguments = parser.parse_args()
    recoup = os.path.abspath(arguments.recoup)
    cluster = os.path.join(arguments.scripts, 'local-cluster')
    submit = os.path.abspath(os.path.join(arguments.scripts, 'submit-sweep'))
    # The name of a socket must be short, and Slurm's configuration holds no blanks: not in TMPDIR.
    place = '/tmp' if os.access('/tmp', os.W_OK) else None
    with tempfile.TemporaryDirectory() as folder, tempfile.TemporaryDirectory(
            dir=place, ignore_cleanup_errors=True) as slurm:
        started = subprocess.run([cluster, 'start', slurm, '2' if arguments.kill_node else '1'])
        if started.returncode != 0:
            return started.returncode
        environment = dict(os.environ, SLURM_CONF=os.path.join(slurm, 'slurm.conf'), RECOUP=recoup)
        try:
            check_addresses(slurm)
            if arguments.kill_node:
                requeues = arguments.kill_node == 'requeue'
                check_node_failure(submit, slurm, requeues, folder, environment)
            else:
                check(recoup, submit, folder, environment)
        finally:
            subprocess.run([cluster, 'stop', slurm], check=True)
    return 0


if __name__ == '__main__':
    sys.exit(main())
