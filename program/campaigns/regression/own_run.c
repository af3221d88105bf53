// SPDX-License-Identifier: GPL-3.0-or-later
#include "campaigns/regression/own_run.h"

#include <stdio.h>
#include <stdlib.h>

#include "util/array.h"
#include "util/memory_limit.h"
#include "util/shown.h"

static struct campaign_miss *add_miss(struct campaign_own_run *own)
{
    UTIL_ARRAY_RESERVE(own->misses, own->misses_capacity, own->n_misses + 1);
    return &own->misses[own->n_misses++];
}

static void name_miss(const struct scenario_outcome *outcome, struct campaign_miss *miss)
{
    if (outcome->kind == SCENARIO_OUTCOME_BOUND) {
        scenario_expectation_name(outcome->expectation, miss->name);
    } else if (outcome->kind == SCENARIO_OUTCOME_STATE) {
        (void)snprintf(miss->name, sizeof(miss->name), "%s", outcome->metric);
    } else {
        (void)snprintf(miss->name, sizeof(miss->name), "%s violation of %s",
                       outcome->kind == SCENARIO_OUTCOME_FINDING ? "a" : "no", outcome->invariant);
    }
}

static void collect_misses(struct campaign_own_run *own, const struct scenario *scenario,
                           const struct model_result *result, int64_t faultless_ns)
{
    struct scenario_verdict verdict;

    (void)scenario_or_exit(scenario_evaluate(scenario, result, faultless_ns, &verdict));
    own->rejects_output = verdict.rejects_output;
    for (uint32_t i = 0; scenario->expects && i < verdict.n_outcomes; i++) {
        if (!verdict.outcomes[i].ok) {
            name_miss(&verdict.outcomes[i], add_miss(own));
        }
    }
    scenario_verdict_release(&verdict);
}

void campaign_own_run_make(struct campaign_own_run *own, struct campaign_check_item *item)
{
    struct results_trail trail = {0};
    struct model_result result = {0};
    struct sim_arena arena;
    int64_t faultless_ns = 0;

    *own = (struct campaign_own_run){.outcome = MODEL_OUTCOME_FAILED};
    sim_arena_init(&arena, results_memory_share(1));
    uint32_t code = campaign_check_simulate(item, item->scenario.config.seed, &arena, &trail,
                                            &result, &faultless_ns, &own->unmet);
    if (trail.metrics != NULL) {
        own->outcome = model_result_outcome(&result);
        own->cause = result.diagnosis.root;
        campaign_check_warn_of_unmeasured(item, &result, &own->warnings);
        collect_misses(own, &item->scenario, &result, faultless_ns);
    }
    // The other runs judge statistical bounds, and all starts in a history.
    if (trail.metrics != NULL && item->scenario.expects &&
        !item->scenario.config.history.is_random &&
        (item->scenario.n_expectations > 0 || item->scenario.n_statistical_bounds == 0)) {
        campaign_check_warn_of_absent_faults(item, &result, &own->warnings);
    }
    // The run was cut short, or has no result.
    if (item->scenario.expects && code != CAMPAIGN_CODE_DONE && own->n_misses == 0) {
        *add_miss(own) = (struct campaign_miss){"a complete run"};
    }
    model_result_release(&result);
    sim_arena_release(&arena);
    results_trail_release(&trail);
}

void campaign_own_run_release(struct campaign_own_run *own)
{
    free(own->misses);
    results_text_release(&own->unmet);
    results_text_release(&own->warnings);
}

static bool accepts(const struct scenario_baseline *baseline, const struct campaign_miss *miss)
{
    return baseline == NULL || scenario_baseline_lists(&baseline->accepted_misses, miss->name);
}

bool campaign_own_run_has_new_miss(const struct campaign_own_run *own,
                                   const struct scenario_baseline *baseline)
{
    for (uint32_t i = 0; i < own->n_misses; i++) {
        if (!accepts(baseline, &own->misses[i])) {
            return true;
        }
    }
    return false;
}

void campaign_own_run_warn(const struct campaign_own_run *own,
                           const struct scenario_baseline *baseline, struct results_text *text)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < own->n_misses; i++) {
        if (accepts(baseline, &own->misses[i])) {
            results_text_add(text, n++ > 0 ? ", "
                                           : "warning: the scenario's own run does not meet its "
                                             "'expect'; the baseline accepts that: ");
            results_shown(text, own->misses[i].name);
        }
    }
    results_text_add(text, n > 0 ? "\n" : "");
}
