// SPDX-License-Identifier: GPL-3.0-or-later
#include "campaigns/regression/own_run.h"

#include "util/memory_limit.h"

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
        own->rejects_output = scenario_rejects_output(&item->scenario, &result);
    }
    // The other runs judge statistical bounds, and all starts in a history.
    if (trail.metrics != NULL && item->scenario.expects &&
        !item->scenario.config.history.is_random &&
        (item->scenario.n_expectations > 0 || item->scenario.n_statistical_bounds == 0)) {
        campaign_check_warn_of_absent_faults(item, &result, &own->warnings);
    }
    // Without `expect`, the baseline shows whether a bad outcome is new.
    own->fails = own->rejects_output || (item->scenario.expects && code != CAMPAIGN_CODE_DONE);
    model_result_release(&result);
    sim_arena_release(&arena);
    results_trail_release(&trail);
}

void campaign_own_run_release(struct campaign_own_run *own)
{
    results_text_release(&own->unmet);
    results_text_release(&own->warnings);
}
