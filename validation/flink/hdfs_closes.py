# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures how long HDFS takes to close an event file."""
import os
import statistics
import subprocess
from typing import Any

import install
from services import JVM_OPTIONS, Services, environment

RUNS = install.HERE / 'hdfs-closes.json'
COLUMNS = 'DataNodes | Closes with a retry | Their median, ms | Median of the others, ms'
DATANODES = (1, 3)
CLOSES = 200
RETRY_MS = 400  # dfs.client.block.write.locateFollowingBlock.initial.delay.ms


def measure(services: Services, datanodes: int) -> dict[str, Any]:
    """Closes files that have a replica on each DataNode."""
    flink, load = services.flink, os.getloadavg()[0]
    folder = services.hdfs['high-availability.storageDir']
    services.start_datanodes(datanodes)
    done = subprocess.run(
        ['java', *JVM_OPTIONS, '-cp', f'{flink.home}/lib/*:{flink.jar}:{install.hdfs_client()}/*',
         'recoup.flink.CloseTimes', f'{folder}/{datanodes}', str(datanodes), str(CLOSES)],
        capture_output=True, text=True, check=False, env=environment(services.folder))
    if done.returncode:
        raise RuntimeError(f'the HDFS client failed:\n{done.stderr}')
    return {'flink': flink.version, 'hadoop': install.HADOOP, 'load': round(load, 1),
            'datanodes': datanodes,
            'close_ms': [round(float(line), 1) for line in done.stdout.split()]}


def summary(run: dict[str, Any]) -> tuple[object, ...]:
    """The values for COLUMNS."""
    times = run['close_ms']
    slow, fast = [ms for ms in times if ms >= RETRY_MS], [ms for ms in times if ms < RETRY_MS]
    return (run['datanodes'], f'{len(slow)} of {len(times)} ({len(slow) / len(times):.0%})',
            *(f'{statistics.median(kind):.1f}' if kind else '-' for kind in (slow, fast)))
