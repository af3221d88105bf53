#!/usr/bin/env python3
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measures the rate of `recoup fuzz`. Checks that it runs in constant memory, and
that `recoup explore` covers crash points twice as fast as separate runs."""
import argparse
import os
import subprocess
import sys
import tempfile
import time

SPEEDUP_MIN = 2
SCENARIOS = os.path.join(os.path.dirname(os.path.abspath(__file__)), '..', 'scenarios')
GROWTH_MAX = 1.5  # of the peak memory, for ten times the runs


def measure(recoup: str, runs: int, *options: str) -> tuple[float, int]:
    """Returns the runs per second, including shrinking, and the peak memory in KiB."""
    with tempfile.TemporaryDirectory() as folder:
        command = [recoup, 'fuzz', '--runs', str(runs), '-j', '2', '-o', folder, *options]
        started = time.monotonic()
        process = subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        _, status, usage = os.wait4(process.pid, 0)
        process.returncode = os.waitstatus_to_exitcode(status)
        if process.returncode not in (0, 1, 3):
            sys.exit(f'fuzz ended with {process.returncode}')
        return runs / (time.monotonic() - started), usage.ru_maxrss


def compare(recoup: str, other: str, runs: int, seed: int) -> None:
    """Prints the rates and the peak memory of two programs under each profile."""
    for profile in 'flink-1.20', 'hardened':
        options = '--profile', profile, '--seed', str(seed)
        other_rate, other_kib = measure(other, runs, *options)
        rate, kib = measure(recoup, runs, *options)
        print(f'{profile}: {rate:.0f} runs a second instead of {other_rate:.0f} '
              f'({rate / other_rate:.2f} times), {kib // 1024} MiB instead of {other_kib // 1024}')


def timed(*command: str) -> tuple[float, str]:
    """Returns the seconds that a command takes, and its output."""
    started = time.monotonic()
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    if done.returncode not in (0, 1):
        sys.exit(f'{command[1]} ended with {done.returncode}')
    return time.monotonic() - started, done.stderr


def explore_speedup(recoup: str, scenario: str, samples: int) -> float:
    """Compares the time per crash point with that of `recoup run`, on one core."""
    seconds, messages = timed(recoup, 'explore', scenario, '-j', '1')
    runs = int(next(line for line in messages.splitlines() if 'crash points' in line).split()[1])
    separate = sum(timed(recoup, 'run', scenario, '--set',
                         f'faults=[{{at: {(100 * i + 50) // samples}%, kill: master}}]')[0]
                   for i in range(samples))
    return separate / samples / (seconds / runs)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument('--recoup', default='build/release/recoup')
    parser.add_argument('--quick', action='store_true', help='few runs and no verdict')
    parser.add_argument('--against', metavar='RECOUP', help='only compare with this program')
    parser.add_argument('--seed', type=int, default=1, help='random seed for --against')
    arguments = parser.parse_args()
    if arguments.against:
        compare(arguments.recoup, arguments.against, 2 if arguments.quick else 5000, arguments.seed)
        return 0
    memories = []
    for runs in (2,) if arguments.quick else (5000, 50000):
        rate, memory = measure(arguments.recoup, runs)
        memories.append(memory)
        print(f'{runs} runs: {rate:.0f} a second, {memory / 1024:.0f} MiB')
    name = 'defaults.yaml' if arguments.quick else 'tpcds/q72-defaults.yaml'
    speedup = explore_speedup(arguments.recoup, os.path.join(SCENARIOS, name),
                              1 if arguments.quick else 20)
    print(f'explore {name}: {speedup:.1f} times as fast as separate runs')
    passed = speedup >= SPEEDUP_MIN and memories[-1] <= GROWTH_MAX * memories[0]
    return 0 if passed or arguments.quick else 1


if __name__ == '__main__':
    sys.exit(main())
