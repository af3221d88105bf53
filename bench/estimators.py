# SPDX-License-Identifier: GPL-3.0-or-later
"""95% intervals of a change in percent, which interval_coverage.py compares.

Each method takes pairs in the order of their crash times.

recoup         The program's, as in validation/statistics.md.
               tests/commands/sweep/intervals.py gives the same ends, but searches for them,
               which is too slow for this many samples.
unstratified   The program's for runs that are not stratified.
paired         Fieller's, with Student's n - 1 degrees of freedom and no regard to strata.
collapsed-N    Fieller's, with the variance within groups of N neighbours (collapsed strata).
bootstrap-t    The studentized bootstrap of the linearized ratio, with no regard to strata.
"""
import functools
import math
import operator
import pathlib
import random
import sys
from collections.abc import Callable
from typing import Any, NamedTuple

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / 'tests/commands/sweep'))
from intervals import Z, t_quantile  # noqa: E402

RESAMPLES = 399

# Turns values into terms whose squares add up to the variance of the values' mean.
Contrasts = Callable[[list[float]], list[float]]


class Pair(NamedTuple):
    position: float  # of the crash, as a share of the job's duration
    before: float
    after: float


class Interval(NamedTuple):
    low: float
    high: float


def ratio_of(pairs: list[Pair]) -> float:
    return sum(pair.after for pair in pairs) / sum(pair.before for pair in pairs)


def residuals_of(pairs: list[Pair]) -> list[float]:
    ratio = ratio_of(pairs)
    return [pair.after - ratio * pair.before for pair in pairs]


def dot(a: list[float], b: list[float]) -> float:
    return float(sum(map(operator.mul, a, b)))


def successive_differences(values: list[float]) -> list[float]:
    scale = math.sqrt(2) * len(values)
    terms = [(b - a) / scale for a, b in zip(values, values[1:])]
    terms[0] *= math.sqrt(1.5)
    terms[-1] *= math.sqrt(1.5)
    return terms


def within_groups(size: int, values: list[float]) -> list[float]:
    scale = len(values) * math.sqrt((size - 1) / size)
    means = [sum(values[i:i + size]) / size for i in range(0, len(values), size)]
    return [(value - means[i // size]) / scale for i, value in enumerate(values)]


def around_mean(values: list[float]) -> list[float]:
    return within_groups(len(values), values)


@functools.cache
def cached_quantile(freedom: float) -> float:
    return float(t_quantile(freedom))


def fieller(pairs: list[Pair], contrasts: Contrasts, freedom: float,
            skewness: float = 0) -> Interval:
    """The skewness is that of the residuals' mean, and extends the side of the long tail."""
    before = [pair.before for pair in pairs]
    mean = sum(before) / len(before)
    bases, residuals = contrasts(before), contrasts(residuals_of(pairs))
    variance = dot(residuals, residuals)
    t_squared = cached_quantile(round(freedom, 2)) ** 2
    a = mean ** 2 - t_squared * dot(bases, bases)
    if a <= 0:
        return Interval(-100, math.inf)
    b = t_squared * dot(bases, residuals)
    root = math.sqrt(b ** 2 + a * t_squared * variance)
    tail = skewness * (2 * Z ** 2 + 1) / 6 * math.sqrt(variance) / mean
    change = ratio_of(pairs) - 1
    return Interval(100 * max(change - (b + root) / a + min(tail, 0), -1),
                    100 * (change + (root - b) / a + max(tail, 0)))


def corrected_fieller(pairs: list[Pair], contrasts: Contrasts, freedom: float) -> Interval:
    """With Satterthwaite's degrees of freedom if they are fewer, and with the skewness."""
    n = len(pairs)
    residuals = residuals_of(pairs)
    squares = [each * each for each in residuals]
    total = sum(squares)
    spread = dot(squares, squares) - total ** 2 / n
    if spread <= 0:
        return fieller(pairs, contrasts, freedom)
    skewness = dot(squares, residuals) / (total / (n - 1)) ** 1.5 / n ** 1.5
    return fieller(pairs, contrasts, min(freedom, 2 * total ** 2 / spread), skewness)


def stratified(pairs: list[Pair]) -> Interval:
    squares = [each * each for each in successive_differences(residuals_of(pairs))]
    freedom = 2 * len(squares) / 3
    if any(squares):
        freedom = min(freedom, 2 * sum(squares) ** 2 / dot(squares, squares))
    return corrected_fieller(pairs, successive_differences, freedom)


def collapsed(size: int, pairs: list[Pair]) -> Interval:
    return fieller(pairs, functools.partial(within_groups, size), len(pairs) - len(pairs) // size)


@functools.cache
def resamplers(n: int) -> list[Callable[[list[float]], Any]]:
    draw = random.Random(n)
    return [operator.itemgetter(*draw.choices(range(n), k=n)) for _ in range(RESAMPLES)]


def bootstrap_t(pairs: list[Pair]) -> Interval:
    n = len(pairs)
    residuals = residuals_of(pairs)
    pivots = []
    for resample in resamplers(n):
        values = resample(residuals)
        total = sum(values)
        squares = math.hypot(*values) ** 2 - total ** 2 / n
        pivots.append(total / math.sqrt(squares) if squares > 0 else math.copysign(1e9, total))
    pivots.sort()
    rank = (RESAMPLES + 1) // 40
    scale = math.hypot(*residuals) / sum(pair.before for pair in pairs)
    change = ratio_of(pairs) - 1
    return Interval(100 * max(change - pivots[-rank] * scale, -1),
                    100 * (change - pivots[rank - 1] * scale))


METHODS: dict[str, Callable[[list[Pair]], Interval]] = {
    'recoup': stratified,
    'unstratified': lambda pairs: corrected_fieller(pairs, around_mean, len(pairs) - 1),
    'paired': lambda pairs: fieller(pairs, around_mean, len(pairs) - 1),
    'collapsed-2': functools.partial(collapsed, 2),
    'collapsed-4': functools.partial(collapsed, 4),
    'bootstrap-t': bootstrap_t,
}
