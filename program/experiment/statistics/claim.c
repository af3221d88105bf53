// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/statistics/claim.h"

struct claim claim_unknown(void)
{
    return (struct claim){.change = {STATS_UNKNOWN, {STATS_UNKNOWN, STATS_UNKNOWN}}};
}

static enum claim_state judge_cost(const struct stats_difference *d)
{
    const struct stats_interval percent = d->percent.interval;
    const double margin_percent = 100 * STATS_CLEAR_SHARE;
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

struct claim claim_of_cost(const struct stats_difference *difference)
{
    if (difference->n == 0) {
        return claim_unknown();
    }
    return (struct claim){judge_cost(difference), !difference->any, difference->percent};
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
