# SPDX-License-Identifier: GPL-3.0-or-later
"""The 95% intervals of validation/statistics.md, as a reference for the program's own."""
import math
import statistics

Z = statistics.NormalDist().inv_cdf(0.975)


def t_quantile(freedom):
    """Newton's method. With t = sqrt(freedom) tan(angle), the density is a power of the cosine."""
    scale = math.exp(math.lgamma((freedom + 1) / 2) - math.lgamma(freedom / 2)) / math.sqrt(math.pi)
    steps = 400

    def density(angle):
        return scale * math.cos(angle) ** (freedom - 1)

    angle = math.atan(Z / math.sqrt(freedom))
    for _ in range(6):
        area = sum(density((i + 0.5) * angle / steps) for i in range(steps)) * angle / steps
        angle += (0.475 - area) / density(angle)
    return math.sqrt(freedom) * math.tan(angle)


class Paired:
    """Two lists of figures with the same seeds. A residual is after - ratio * before."""

    def __init__(self, before, after):
        self.before, self.after = before, after

    def differs(self):
        return self.before != self.after

    def residuals(self, ratio):
        return [y - ratio * x for x, y in zip(self.before, self.after)]

    def deviations(self, ratio):
        residuals = self.residuals(ratio)
        mean = statistics.fmean(residuals)
        return [residual - mean for residual in residuals]

    def variance(self, ratio):
        """The variance of the residuals' mean."""
        n = len(self.before)
        return sum(each ** 2 for each in self.deviations(ratio)) / (n - 1) / n

    def plain_freedom(self, _ratio):
        return len(self.before) - 1

    def freedom(self, ratio):
        """Satterthwaite's degrees of freedom."""
        squares = [each ** 2 for each in self.deviations(ratio)]
        spread = len(squares) * statistics.pvariance(squares)
        freedom = 2 * sum(squares) ** 2 / spread if spread else math.inf
        return min(freedom, self.plain_freedom(ratio))

    def skewness(self, ratio):
        """The skewness of the residuals' mean."""
        deviations = self.deviations(ratio)
        third_moment = statistics.fmean(each ** 3 for each in deviations)
        return third_moment / statistics.stdev(deviations) ** 3 / math.sqrt(len(deviations))


class Stratified(Paired):
    """Pairs in the order of their crash times."""

    def terms(self, ratio):
        residuals = self.residuals(ratio)
        terms = [(b - a) ** 2 for a, b in zip(residuals, residuals[1:])]
        return [1.5 * terms[0], *terms[1:-1], 1.5 * terms[-1]]

    def variance(self, ratio):
        return sum(self.terms(ratio)) / 2 / len(self.before) ** 2

    def plain_freedom(self, ratio):
        terms = self.terms(ratio)
        return min(2 * sum(terms) ** 2 / sum(term ** 2 for term in terms), 2 * len(terms) / 3)


class Independent:
    """Two lists of figures without a common seed."""

    def __init__(self, before, after):
        self.before, self.after = before, after

    def differs(self):
        return statistics.mean(self.before) != statistics.mean(self.after)

    def variances(self, ratio):
        return (ratio ** 2 * statistics.variance(self.before) / len(self.before),
                statistics.variance(self.after) / len(self.after))

    def variance(self, ratio):
        return sum(self.variances(ratio))

    def freedom(self, ratio):
        """Welch's degrees of freedom."""
        a, b = self.variances(ratio)
        return (a + b) ** 2 / (a ** 2 / (len(self.before) - 1) + b ** 2 / (len(self.after) - 1))

    plain_freedom = freedom

    def skewness(self, _ratio):
        return 0


def clear_sign(sample, freedom):
    """1 for a clear increase, -1 for a clear decrease, and otherwise 0."""
    baseline = statistics.fmean(sample.before)
    change = statistics.fmean(sample.after) - baseline
    variance = sample.variance(1)
    margin = t_quantile(freedom(1)) * math.sqrt(variance) if variance else 0
    is_clear = abs(change) > margin and abs(change) >= 0.05 * abs(baseline)
    return math.copysign(1, change) if is_clear else 0


def change_interval(sample):
    """Fieller's interval of the change in percent. It searches the ends by their definition."""
    baseline = statistics.fmean(sample.before)
    if baseline <= 0:
        return -math.inf, math.inf
    ratio = statistics.fmean(sample.after) / baseline
    if sample.variance(ratio) == 0:
        return 100 * (ratio - 1), 100 * (ratio - 1)
    t = t_quantile(sample.freedom(ratio))
    far = 1e6

    def is_plausible(other):
        return abs(other - ratio) * baseline <= t * math.sqrt(sample.variance(other))

    def find_end(inside, outside):
        for _ in range(50):
            middle = (inside + outside) / 2
            inside, outside = (middle, outside) if is_plausible(middle) else (inside, middle)
        return inside

    if is_plausible(far):
        return -100, math.inf
    error = math.sqrt(sample.variance(ratio)) / baseline
    tail = sample.skewness(ratio) * (2 * Z ** 2 + 1) / 6 * error
    low = max(0, find_end(ratio, -far) + min(tail, 0))
    high = find_end(ratio, far) + max(tail, 0)
    return 100 * (low - 1), 100 * (high - 1)
