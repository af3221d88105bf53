// SPDX-License-Identifier: GPL-3.0-or-later
//
// The wording of a comparison. Its state alone decides what is said.
#include <inttypes.h>

#include "results/recommend/text/parts.h"

static const struct wording {
    const char *verb, *object; // in a clause
    const char *noun;          // on its own
    const char *less, *much;
} wordings[CLAIM_METRICS] = {[CLAIM_OUTCOMES] = {"has", NULL, NULL, NULL, NULL},
                             [CLAIM_LOST_WORK] = {"loses", "work", "lost work", "less", "much"},
                             [CLAIM_DELAY] = {"has", "delay", "delay", "less", "much"},
                             [CLAIM_BYTES] = {NULL, NULL, "bytes", "fewer", "many"},
                             [CLAIM_REQUESTS] = {NULL, NULL, "requests", "fewer", "many"}};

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

// Appends "31% less work (95% CI 25% to 37%)" for a clear change.
static void describe_amount(const struct claim *claim, const struct wording *words,
                            const char *noun, bool has_interval, struct results_text *text)
{
    const struct results_change_percent *change = &claim->change;
    const double ends[] = {round(fabs(change->interval.low)), round(fabs(change->interval.high))};
    if (!isfinite(change->interval.high)) {
        results_text_format(text, "more %s", noun);
    } else if (change->value >= 100) {
        results_text_format(text, "%.1f times as %s %s", 1 + change->value / 100, words->much,
                            noun);
    } else {
        results_text_format(text, "%.0f%% %s %s", fabs(change->value),
                            claim->state == CLAIM_BETTER ? words->less : "more", noun);
        if (has_interval && fabs(ends[1] - ends[0]) > 0) {
            results_text_format(text, " (95%% CI %.0f%% to %.0f%%)", fmin(ends[0], ends[1]),
                                fmax(ends[0], ends[1]));
        }
    }
}

static void describe_claim(const struct claims *claims, enum claim_metric metric, const char *noun,
                           bool has_interval, struct results_text *text)
{
    const struct claim *claim = &claims->of[metric];
    const struct wording *words = &wordings[metric];
    if (metric == CLAIM_OUTCOMES) {
        describe_counts(claims, text);
    } else if (claim_is_clear(claim)) {
        describe_amount(claim, words, noun, has_interval, text);
    } else if (claim->state == CLAIM_SAME) {
        results_text_format(text, "about as %s %s", words->much, noun);
    } else {
        const bool is_known = isfinite(claim->change.interval.high);
        results_text_format(text, "neither clearly more nor %s %s (%s%s)", words->less, noun,
                            is_known ? "95% CI " : "too few runs",
                            is_known ? results_change_range(claim->change).text : "");
    }
}

// Removes the first metric from a set that is not empty.
static enum claim_metric take_metric(unsigned *metrics)
{
    const enum claim_metric first = (enum claim_metric)__builtin_ctz(*metrics);
    *metrics &= ~CLAIM_ONLY(first);
    return first;
}

void claims_list(const struct claims *claims, unsigned metrics, struct results_text *text)
{
    while (metrics != 0) {
        const enum claim_metric metric = take_metric(&metrics);
        describe_claim(claims, metric, wordings[metric].noun, false, text);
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

void claims_describe(const struct claims *claims, unsigned metrics, struct results_text *text)
{
    const unsigned changed_io = metrics & CLAIM_IO & ~claims_with_state(claims, CLAIM_SAME);
    unsigned effects = metrics & ~CLAIM_IO;
    results_text_format(text, "%s, the job ", name_scope(claims).text);
    while (effects != 0) {
        const enum claim_metric metric = take_metric(&effects);
        results_text_format(text, "%s ", wordings[metric].verb);
        describe_claim(claims, metric, wordings[metric].object, true, text);
        table_separate((uint32_t)__builtin_popcount(effects), text);
    }
    if (changed_io != 0) {
        results_text_add(text, ", for ");
        claims_list(claims, changed_io, text);
    } else if ((metrics & CLAIM_IO) == CLAIM_IO) {
        results_text_add(text, ", for about the same I/O");
    }
}
