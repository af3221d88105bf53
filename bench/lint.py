#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that `recoup lint` needs at most 12 times the time and memory for 10 times the input."""
import argparse
import os
import pathlib
import subprocess
import sys
import tempfile

RATIO_MAX = 12
RUNS = 3
OPTIONS = ''.join(f'    metrics.reporter.r{k}.port: "9249"\n' for k in range(30))
JOB = ("SET 'pipeline.name' = 'j%d'; CREATE TABLE t%d (n INT) WITH ('connector' = 'jdbc');\n"
       'INSERT INTO o SELECT * FROM t%d;\n')
JOBS_MAX_KIB = 50_000_000 // 1024  # for 2,000 of them
CLUSTER = ('high-availability.type: kubernetes\nhigh-availability.storageDir: hdfs:///ha\n'
           'execution.batch.job-recovery.enabled: true\n')
# The file's name, a part that is repeated, and the usual number of parts.
INPUTS = [
    ('clusters.yaml', '---\napiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\n'
     'metadata: {name: job-%d}\nspec:\n  flinkConfiguration:\n' + OPTIONS, 100),
    ('unrelated.yaml', '---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: web-%d}\ndata:\n'
     '  site.conf: |\n' + '    listen 80;\n' * 30, 2000),
    ('script.sql', "SET 'pipeline.name' = 'n%d';\n" + 'INSERT INTO a SELECT * FROM b;\n' * 200,
     100),
    ('jobs.sql', JOB, 200),
    ('overlay.sql', JOB, 200),
]


def measure(recoup: str, path: pathlib.Path) -> tuple[float, int]:
    """Returns the processor time in seconds and the peak memory in KiB."""
    below = [str(path.with_name('config.yaml')), '--overlay'] if path.stem == 'overlay' else []
    process = subprocess.Popen([recoup, 'lint', '--quiet', '--config', *below, str(path)],
                               stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    _, status, usage = os.wait4(process.pid, 0)
    process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode not in (0, 1):
        sys.exit(f'{path.name}: lint ended with {process.returncode}')
    return usage.ru_utime + usage.ru_stime, usage.ru_maxrss


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--recoup', default='build/release/recoup')
    parser.add_argument('--quick', action='store_true', help='small inputs and no verdict')
    arguments = parser.parse_args()
    passed = True
    with tempfile.TemporaryDirectory() as folder:
        pathlib.Path(folder, 'config.yaml').write_text(CLUSTER)
        for name, part, usual in INPUTS:
            path = pathlib.Path(folder, name)
            costs = []
            for count in (1, 10) if arguments.quick else (usual, usual * 10):
                with path.open('w') as file:
                    file.writelines(part.replace('%d', str(i)) for i in range(count))
                costs.append(min(measure(arguments.recoup, path) for _ in range(RUNS)))
            time, memory = (large / max(small, 1e-6) for small, large in zip(*costs))
            print(f'{name}: {path.stat().st_size / 1e6:.1f} MB in {costs[1][0]:.2f} s and '
                  f'{costs[1][1] / 1024:.0f} MiB; time x{time:.1f}, memory x{memory:.1f}')
            passed = passed and max(time, memory) <= RATIO_MAX
            if part == JOB:
                passed = passed and costs[1][1] <= JOBS_MAX_KIB
    return 0 if passed or arguments.quick else 1


if __name__ == '__main__':
    sys.exit(main())
