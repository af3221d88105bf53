// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/statistics/claim.h"

struct claim claim_unknown(void)
{
    return (struct claim){.change = {RESULTS_UNKNOWN, {RESULTS_UNKNOWN, RESULTS_UNKNOWN}}};
}

static enum claim_state judge_cost(const struct results_difference *d)
{
    const struct results_interval percent = d->percent.interval;
    const double margin_percent = 100 * RESULTS_CLEAR_SHARE;
    if (!d->any) {
        return CLAIM_SAME;
    }
    if (isnan(d->interval.low)) {
        return CLAIM_UNKNOWN;
    }
    // The interval of the ratio decides, because screens show it. A baseline of about zero has
    // none.
    if (!isfinite(percent.high) && d->clear && d->mean > 0) {
        return CLAIM_WORSE;
    }
    if (fabs(d->percent.value) >= margin_percent && (percent.high < 0 || percent.low > 0)) {
        return d->mean < 0 ? CLAIM_BETTER : CLAIM_WORSE;
    }
    return percent.low > -margin_percent && percent.high < margin_percent ? CLAIM_SAME
                                                                          : CLAIM_UNCLEAR;
}

struct claim claim_of_cost(const struct results_difference *difference)
{
    if (difference->n == 0) {
        return claim_unknown();
    }
    return (struct claim){judge_cost(difference), !difference->any, difference->percent};
}

struct claim claim_of_estimates(double before, double before_margin, double after,
                                double after_margin)
{
    const double margin = hypot(before_margin, after_margin);
    const double to_percent = before > 0 ? 100 / before : RESULTS_UNKNOWN;
    struct results_difference d = {.n = 1, .baseline_mean = before, .mean = after - before};
    d.interval = (struct results_interval){d.mean - margin, d.mean + margin};
    d.percent.value = to_percent * d.mean;
    d.percent.interval =
        (struct results_interval){to_percent * d.interval.low, to_percent * d.interval.high};
    d.any = fabs(d.mean) > 0;
    d.clear = results_is_clear(d.mean, d.interval, before);
    return claim_of_cost(&d);
}

struct claim claim_of_outcomes(const struct results_comparison *comparison)
{
    static const enum claim_state states[] = {[RESULTS_CLEARLY_BETTER] = CLAIM_BETTER,
                                              [RESULTS_NO_CLEAR_DIFFERENCE] = CLAIM_UNCLEAR,
                                              [RESULTS_CLEARLY_WORSE] = CLAIM_WORSE};
    if (comparison->pairs == 0) {
        return claim_unknown();
    }
    const bool differs =
        comparison->bad.share.any || comparison->hung.share.any || comparison->wrong.share.any;
    return (struct claim){differs ? states[results_judge_outcomes(comparison)] : CLAIM_SAME,
                          !differs, comparison->bad.share.percent};
}

bool claim_is_clear(const struct claim *claim)
{
    return claim->state == CLAIM_BETTER || claim->state == CLAIM_WORSE;
}

const char *claim_state_name(enum claim_state state)
{
    static const char *const names[] = {"unknown", "same", "unclear", "better", "worse"};
    return names[state];
}
