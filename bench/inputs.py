#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that ten times the input costs import and postmortem at most twelve times as much."""
import argparse
import json
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Callable, Iterator

START_MS = 1_700_000_000_000
STAGES = 5
SLOTS = 200
RATIO_MAX = 12


def tasks(stage: int, width: int) -> Iterator[tuple[int, int, int]]:
    """Yields the index, start and end of each task of a stage."""
    for index in range(width):
        start = START_MS + 10_000 * (stage * (width // SLOTS + 1) + index // SLOTS)
        yield index, start, start + 9_000 + index * 37 % 1_000


def spark(width: int) -> Iterator[str]:
    for stage in range(STAGES):
        for index, start, end in tasks(stage, width):
            yield json.dumps({
                "Event": "SparkListenerTaskEnd", "Stage ID": stage,
                "Task End Reason": {"Reason": "Success"},
                "Task Info": {"Index": index, "Launch Time": start, "Finish Time": end,
                              "Executor ID": str(index % SLOTS // 4)}})
        yield json.dumps({"Event": "SparkListenerStageCompleted", "Stage Info": {
            "Stage ID": stage, "Number of Tasks": width, "RDD Info": [{"RDD ID": stage}],
            "Parent IDs": [stage - 1] if stage else []}})


def table(width: int) -> Iterator[str]:
    yield "stage,index,launch_ms,finish_ms"
    for stage in range(STAGES):
        for index, start, end in tasks(stage, width):
            yield f"{stage},{index},{start},{end}"


def archive(width: int) -> Iterator[str]:
    yield '{"archive": ['
    for stage in range(STAGES):
        subtasks = [{"subtask": index, "start-time": start, "end-time": end,
                     "taskmanager-id": str(index % SLOTS // 4)}
                    for index, start, end in tasks(stage, width)]
        entry = {"path": f"/jobs/a/vertices/{stage}",
                 "json": json.dumps({"id": str(stage), "subtasks": subtasks})}
        yield ("," if stage else "") + json.dumps(entry)
    yield "]}"


def session_messages(jobs: int) -> Iterator[str]:
    """A session cluster whose JobManager is replaced during its last job."""
    for step, job in enumerate([*range(1, jobs + 1), jobs]):
        if step in (0, jobs):
            yield " Starting SessionClusterEntrypoint (Version: 1.20.1, Scala: 2.12)"
        yield f"Starting execution of job 'etl' ({job:032x}) under job master id {step}."
        for index in range(10):
            for change in ("CREATED to SCHEDULED", "RUNNING to FINISHED"):
                yield f"Calc ({job:016x}{0:016x}_{1:032x}_{index}_0) switched from {change}."


def log(jobs: int) -> Iterator[str]:
    for second, message in enumerate(session_messages(jobs)):
        clock = time.strftime("%F %T", time.gmtime(START_MS // 1000 + second))
        yield f"{clock},000 INFO  a.B [] - {message}"


def export(jobs: int) -> Iterator[str]:
    yield '{"events": ['
    for number, line in enumerate(log(jobs)):
        yield ("," if number else "") + json.dumps({"logStreamName": "jm", "message": line})
    yield "]}"


def measure(command: list[str], folder: str, repeats: int) -> tuple[float, float]:
    """Returns the least CPU time in seconds, and the peak memory in MiB."""
    usages = []
    for _ in range(repeats):
        process = subprocess.Popen(command, cwd=folder, stdout=subprocess.DEVNULL)
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        if process.returncode != 0:
            sys.exit(f"{' '.join(command)}: exit code {process.returncode}")
        usages.append(usage)
    return min(u.ru_utime + u.ru_stime for u in usages), usages[0].ru_maxrss / 1024


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--recoup", default="build/release/recoup")
    parser.add_argument("--quick", action="store_true", help="small inputs, and no verdict")
    arguments = parser.parse_args()
    size = 4 if arguments.quick else 2_000
    # A child's peak memory is at least this script's, which only the last case raises.
    cases: list[tuple[str, Callable[[int], Iterator[str]]]] = [
        ("postmortem", log), ("postmortem", export),
        ("import", spark), ("import", table), ("import", archive)]
    worst = 0.0
    for command, make in cases:
        costs = []
        for scale in (1, 10):
            with tempfile.TemporaryDirectory() as folder:
                with Path(folder, "input").open("w") as file:
                    file.writelines(line + "\n" for line in make(size * scale))
                costs.append(measure([os.path.abspath(arguments.recoup), command, "input"],
                                     folder, 1 if arguments.quick else 3))
        (small_s, small_mib), (large_s, large_mib) = costs
        ratios = large_s / max(small_s, 1e-3), large_mib / small_mib
        worst = max(worst, *ratios)
        print(f"{command} {make.__name__}: {small_s:.2f} s to {large_s:.2f} s ({ratios[0]:.1f}x), "
              f"{small_mib:.0f} MiB to {large_mib:.0f} MiB ({ratios[1]:.1f}x)")
    return 0 if arguments.quick or worst <= RATIO_MAX else 1


if __name__ == "__main__":
    sys.exit(main())
