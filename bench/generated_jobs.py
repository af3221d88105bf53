# SPDX-License-Identifier: GPL-3.0-or-later
"""Random batch jobs, for benchmarks and tests of the sweep and the advice."""
import random

CLUSTERS = {
    'hdfs': 'preset: yarn-zookeeper\nstorage: hdfs\n',
    'kubernetes': 'preset: kubernetes\nstorage: hdfs\n',
    's3': 'preset: kubernetes\nstorage: s3\n',
}


def generate_job(seed: int, waves_max: int = 8, slots_max: int = 48) -> str:
    """A scenario of two to four stages, whose subtasks take from seconds to half an hour."""
    draw = random.Random(seed)
    slots = 4 * draw.randint(2, slots_max // 4)
    typical_s = 10 ** draw.uniform(1, 3.1)
    text = (f'version: 1\nname: job-{seed}\nprofile: flink-1.20\n'
            + CLUSTERS[draw.choice(['hdfs', 'hdfs', 'kubernetes', 'kubernetes', 's3'])]
            + 'config: {execution.batch.job-recovery.enabled: true}\n'
            f'cluster: {{workers: {slots // 4}, slots: 4}}\njob:\n  stages:\n')
    for i in range(draw.randint(2, 4)):
        subtasks = round(slots * draw.uniform(0.8, waves_max))
        median_s = max(2, round(typical_s * draw.uniform(0.5, 1.5)))
        splits = subtasks * draw.choice([1, 2, 5, 20, 40])
        link = (f'inputs: [{{from: s{i - 1}}}]' if i
                else f'source: {{connector: filesystem, splits: {splits}}}')
        text += (f'    - {{name: s{i}, parallelism: {subtasks}, output: 16 mb, {link},\n'
                 f'       duration: {{lognormal: {{median: {median_s} s, '
                 f'sigma: {draw.uniform(0.1, 0.7):.2f}}}}}}}\n')
    return text
