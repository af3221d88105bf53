// SPDX-License-Identifier: GPL-3.0-or-later
#include "campaigns/regression/bounds.h"

#include <inttypes.h>
#include <stdlib.h>

#include "results/run/fault_counts.h"
#include "results/statistics/bounds.h"
#include "util/shown.h"

static void judge_statistical_bounds(struct campaign_bounds *own,
                                     const struct campaign_sample *sample,
                                     const struct scenario *scenario, struct results_json *json)
{
    struct results_bound *bounds =
        results_bounds_test(scenario, sample->own_records, sample->request.runs);

    for (uint32_t i = 0; i < scenario->n_statistical_bounds; i++) {
        bool fails = bounds[i].state == RESULTS_BOUND_MISSED;
        struct results_text *text = fails ? &own->misses : &own->warnings;

        own->has_untested |= bounds[i].state == RESULTS_BOUND_UNTESTED;
        if (bounds[i].state != RESULTS_BOUND_MET) {
            results_bound_describe(&bounds[i], text);
            results_text_char(text, '\n');
        }
    }
    if (json != NULL) {
        results_bounds_json(bounds, scenario->n_statistical_bounds, json);
    }
    free(bounds);
}

static void warn_of_plain_bound(const struct campaign_sample *sample,
                                const struct scenario_expectation *bound, struct results_text *text)
{
    static const char *const keys[] = {[SCENARIO_AT_LEAST] = "at-least",
                                       [SCENARIO_AT_MOST] = "at-most",
                                       [SCENARIO_EQUALS] = "equals",
                                       [SCENARIO_BETWEEN] = "between"};
    uint32_t n = results_bound_count_misses(bound, sample->own_records, sample->request.runs);
    char name[SCENARIO_EXPECTATION_NAME_SIZE];

    if (n == 0) {
        return;
    }
    scenario_expectation_name(bound, name);
    results_text_add(text, "warning: ");
    results_shown(text, name);
    results_text_format(text,
                        " is tested on one seed, but %" PRIu32 " of %" PRIu32 " runs %s it. To "
                        "test all runs, write `%s: {statistic: %s, %s: ",
                        n, sample->request.runs,
                        bound->bound == SCENARIO_AT_MOST ? "exceed" : "miss", bound->metric,
                        bound->bound == SCENARIO_AT_MOST    ? "p95"
                        : bound->bound == SCENARIO_AT_LEAST ? "p5"
                                                            : "p50",
                        keys[bound->bound]);
    results_shown(text, bound->text);
    results_text_add(text, "}`\n");
}

// One seed stands for no other start in a history, and mostly meets no failure.
static void judge_all_starts(struct campaign_bounds *own, const struct campaign_sample *sample,
                             const struct scenario *scenario)
{
    uint32_t n = 0;
    uint32_t first = 0;

    for (uint32_t i = 0; i < sample->request.runs; i++) {
        if (!sample->own_records[i]->facts.expectations_met && n++ == 0) {
            first = i;
        }
    }
    // Without `expect`, a baseline accepts the bad runs that it has recorded.
    if (n > 0 && !scenario->expects) {
        results_text_format(&own->warnings,
                            "warning: the job does not finish from %" PRIu32 " of %" PRIu32
                            " starts in the history; to fail for that, add `expect: {outcome: "
                            "finished}`\n",
                            n, sample->request.runs);
    } else if (n > 0) {
        results_text_format(&own->misses,
                            "%" PRIu32 " of %" PRIu32 " starts in the history miss 'expect'\n", n,
                            sample->request.runs);
        campaign_sample_repeat(sample, SCENARIO_FAILURE_SCENARIO, first, &own->misses);
    }
}

static void count_faults(struct campaign_bounds *own, const struct campaign_sample *sample,
                         struct results_json *json)
{
    struct results_fault_counts counts = {
        .hits.needed =
            results_history_runs(&sample->many.cases[sample->many.n_cases - 1].scenario)};
    struct results_text sentences = {0};

    for (uint32_t i = 0; i < sample->request.runs; i++) {
        results_fault_counts_add(&counts, sample->own_records[i]);
    }
    results_fault_counts_describe(&counts, &sentences);
    if (sentences.size > 0) {
        results_text_format(&own->warnings, "warning: %s\n", results_text_string(&sentences));
    }
    own->has_untested |= results_fault_counts_find_absent(&counts) != NULL;
    if (results_hits_are_few(counts.hits)) {
        own->has_untested = true;
        results_text_add(&own->warnings, "the history is not tested, because ");
        results_hits_describe_lack(counts.hits, &own->warnings);
        results_text_add(&own->warnings, " (bless --runs)\n");
    }
    if (json != NULL) {
        results_fault_counts_json(&counts, json);
    }
    results_text_release(&sentences);
    results_fault_counts_release(&counts);
}

void campaign_bounds_judge(struct campaign_bounds *own, const struct campaign_sample *sample,
                           struct results_json *json)
{
    const struct scenario *scenario = &sample->many.cases[sample->many.n_cases - 1].scenario;

    *own = (struct campaign_bounds){0};
    if (sample->own_records == NULL) {
        return;
    }
    judge_statistical_bounds(own, sample, scenario, json);
    if (scenario->config.history.is_random) {
        judge_all_starts(own, sample, scenario);
    } else {
        for (uint32_t i = 0; i < scenario->n_expectations; i++) {
            warn_of_plain_bound(sample, &scenario->expectations[i], &own->warnings);
        }
    }
    count_faults(own, sample, json);
}

void campaign_bounds_release(struct campaign_bounds *own)
{
    results_text_release(&own->misses);
    results_text_release(&own->warnings);
}
