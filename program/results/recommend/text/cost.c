// SPDX-License-Identifier: GPL-3.0-or-later
//
// The comment above the tuned options: their gain and their cost.
#include <ctype.h>

#include "flink/hazards/heap.h"
#include "flink/hazards/print.h"
#include "models/heap.h"
#include "results/recommend/text/parts.h"

// A smaller need fits even if the size of a split is far from the assumed one.
#define NOTABLE_HEAP_SHARE 0.1

static bool costs_heap(const struct tradeoff *t)
{
    const struct survey_point *before = t->tuning.baseline;
    const struct survey_point *after = &t->survey->points[t->balanced];
    const uint64_t limit_bytes =
        after->heap_stated_bytes != 0 ? after->heap_stated_bytes : MODEL_HEAP_ASSUMED_BYTES;
    const double needed_bytes = (double)after->heap_needed_bytes;
    return needed_bytes > NOTABLE_HEAP_SHARE * (double)limit_bytes &&
           (before == NULL ||
            needed_bytes > (1 + RESULTS_CLEAR_SHARE) * (double)before->heap_needed_bytes);
}

static void describe_heap(const struct tradeoff *t, struct results_text *text)
{
    const struct survey *survey = t->survey;
    const struct survey_point *balanced = &survey->points[t->balanced];
    char size[RESULTS_PAGE_WIDTH_MIN];
    if (!tradeoff_is_conclusive(t) || t->balanced == survey->fixed ||
        balanced->heap_needed_bytes == 0 || costs_heap(t)) {
        return;
    }
    results_text_format(
        text, " The setting needs %s.",
        hazard_heap_words(balanced->heap_needed_bytes, balanced->heap_stated_bytes).text);
    if (survey->fixed != SURVEY_NONE && survey_exceeds_heap(&survey->points[survey->fixed])) {
        uint64_t bytes = survey->points[survey->fixed].heap_needed_bytes;
        results_text_format(text, " Without it, the job needs %s.",
                            results_cost_format(size, RESULTS_COST_HEAP, (int64_t)bytes));
    }
}

static void describe_zero_pause(const struct tradeoff *t, struct results_text *cost)
{
    for (uint32_t a = 0; a < t->survey->n_axes; a++) {
        if (tradeoff_changes_axis(t, a) &&
            t->survey->points[t->balanced].settings[a].can_stop_logging) {
            results_text_add(cost, cost->size > 0 ? ", and " : "");
            results_text_add(cost, "less than 1 s can stop event logging (ZERO-PAUSE)");
        }
    }
}

// Screens show the first sentence, and the next one if it has the label of a cost.
void tradeoff_describe_cost(const struct tradeoff *tradeoff, struct results_text *text)
{
    const struct claims *change = &tradeoff->tuning;
    const unsigned gains = claims_select_gains(change, tradeoff_changes_timeout(tradeoff));
    struct results_text cost = {0};
    if (gains != 0) {
        const size_t start = text->size;
        claims_describe_gains(change, gains, text);
        text->data[start] = (char)toupper((unsigned char)text->data[start]);
        // The options can be printed in separate places, each with this comment.
        results_text_add(text, __builtin_popcountll(tradeoff->recommendation.changed_axes) > 1
                                   ? ", from all tuned options together."
                                   : ".");
    } else if (tradeoff->verdict == TRADEOFF_CHOSEN) {
        results_text_add(text, "This value is best for your objective.");
    } else if (change->baseline == NULL && tradeoff->recommendation.test == NULL) {
        results_text_add(text, "The best swept value; not compared with the current one.");
    } else {
        results_text_add(text, "The best permitted value, without a clear gain.");
    }
    claims_list(change, claims_with_state(change, CLAIM_WORSE), &cost);
    if (costs_heap(tradeoff)) {
        const struct survey_point *point = &tradeoff->survey->points[tradeoff->balanced];
        results_text_format(
            &cost, "%s%s", cost.size > 0 ? ", and " : "",
            hazard_heap_words(point->heap_needed_bytes, point->heap_stated_bytes).text);
    }
    describe_zero_pause(tradeoff, &cost);
    const char *lead = cost.size > 0 ? ", and " : "";
    if (tradeoff->recommendation.test != NULL) {
        tradeoff_describe_harm(tradeoff->recommendation.test, lead, &cost);
    } else if (tradeoff_changes_timeout(tradeoff)) {
        results_text_format(&cost, "%sit may do harm after other failures", lead);
    }
    if (cost.size > 0) {
        results_text_format(text, " " HAZARD_COST_LABEL "%s.", results_text_string(&cost));
    }
    results_text_release(&cost);
    describe_heap(tradeoff, text);
}
