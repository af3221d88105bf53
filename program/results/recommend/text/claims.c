// SPDX-License-Identifier: GPL-3.0-or-later
//
// The wording of the clear changes of a comparison.
#include <inttypes.h>

#include "results/recommend/text/parts.h"
#include "sim/assert.h"

static const struct wording {
    const char *noun, *less, *much;
} wordings[CLAIM_METRICS] = {[CLAIM_LOST_WORK] = {"lost work", "less", "much"},
                             [CLAIM_DELAY] = {"delay", "less", "much"},
                             [CLAIM_BYTES] = {"bytes", "fewer", "many"},
                             [CLAIM_REQUESTS] = {"requests", "fewer", "many"}};

static void describe_counts(const struct claims *claims, struct results_text *text)
{
    const struct results_shift *counts = &claims->counts;
    results_text_format(text, "%s in %" PRIu32 " of %" PRIu32 " runs instead of %" PRIu32,
                        claims->counts_wrong_output ? "wrong output" : "a bad outcome",
                        counts->after, counts->n_after, counts->before);
    if (counts->n_before != counts->n_after) {
        results_text_format(text, " of %" PRIu32, counts->n_before);
    }
}

static void describe_amount(const struct claim *claim, const struct wording *words,
                            struct results_text *text)
{
    const struct results_change_percent *change = &claim->change;
    if (!isfinite(change->interval.high)) {
        results_text_format(text, "more %s", words->noun);
    } else if (change->value >= 100) {
        results_text_format(text, "%.1f times as %s %s", 1 + change->value / 100, words->much,
                            words->noun);
    } else {
        results_text_format(text, "%.0f%% %s %s", fabs(change->value),
                            claim->state == CLAIM_BETTER ? words->less : "more", words->noun);
    }
}

void claims_list(const struct claims *claims, unsigned metrics, struct results_text *text)
{
    while (metrics != 0) {
        const enum claim_metric metric = (enum claim_metric)__builtin_ctz(metrics);
        SIM_ASSERT(claim_is_clear(&claims->of[metric]));
        metrics &= ~CLAIM_ONLY(metric);
        if (metric == CLAIM_OUTCOMES) {
            describe_counts(claims, text);
        } else {
            describe_amount(&claims->of[metric], &wordings[metric], text);
        }
        table_separate((uint32_t)__builtin_popcount(metrics), text);
    }
}

static struct scenario_failure_occasion name_scope(const struct claims *claims)
{
    if (claims->is_pooled) {
        return (struct scenario_failure_occasion){"over all conditions"};
    }
    if (claims->failure == SCENARIO_FAILURE_SCENARIO) {
        return (struct scenario_failure_occasion){"with the simulated faults"};
    }
    return scenario_failure_occasion(claims->failure);
}

void claims_describe_gains(const struct claims *claims, unsigned metrics, struct results_text *text)
{
    const unsigned effects = metrics & ~CLAIM_IO;
    claims_list(claims, effects, text);
    if (effects != 0) {
        results_text_format(text, " %s%s", name_scope(claims).text,
                            effects != metrics ? ", and " : "");
    }
    claims_list(claims, metrics & CLAIM_IO, text);
}

void study_describe_gain(const struct study *study, const char *lead, struct results_text *text)
{
    const struct tradeoff *t = &study->tradeoffs[study->shown];
    const enum recommendation_status status = study_status(study);
    const struct claims *claims = t->overall.baseline != NULL ? &t->overall : &t->change;
    // Job recovery is never disabled for the sake of its I/O.
    const unsigned all_gains = claims_select_gains(claims, false);
    const unsigned gains = all_gains & (t->setup.recovers ? ~0u : ~CLAIM_IO);
    const unsigned costs = claims_with_state(claims, CLAIM_WORSE);
    if (all_gains == 0 || (gains | costs) == 0 ||
        (status != RECOMMENDATION_CHANGE && status != RECOMMENDATION_UNTESTED)) {
        return;
    }
    results_text_add(text, lead);
    // In one list, the counts of the runs would run into the next percentage.
    const unsigned others = gains & ~CLAIM_ONLY(CLAIM_OUTCOMES);
    const unsigned first = (others & ~CLAIM_IO) != 0 ? others : gains;
    claims_describe_gains(claims, first, text);
    if (first != gains) {
        results_text_add(text, ", and ");
        claims_list(claims, CLAIM_ONLY(CLAIM_OUTCOMES), text);
    }
    results_text_add(text, costs != 0 && gains != 0 ? ", for " : "");
    claims_list(claims, costs, text);
    results_text_char(text, '.');
}
