// SPDX-License-Identifier: GPL-3.0-or-later
//
// A comparison with a baseline as JSON.
#include "campaigns/regression/paired.h"
#include "results/run/cut_off.h"

static void put_shift(const struct results_shift *shift, struct results_json *json)
{
    results_json_put_u64(json, "before", shift->before);
    results_json_put_u64(json, "after", shift->after);
    results_json_put_u64(json, "new", shift->added);
    results_json_put_u64(json, "fixed", shift->removed);
}

static void put_outcomes(const struct campaign_paired_type *type, struct results_json *json)
{
    results_json_put_object(json, "failed_runs");
    put_shift(&type->comparison.bad, json);
    results_json_put_string(json, "rating",
                            campaign_rating_name(type->ratings[SCENARIO_MEASURE_OUTCOME]));
    results_json_end_object(json);
    results_json_put_object(json, "outcomes");
    for (enum model_outcome k = MODEL_OUTCOME_FAILED; k < MODEL_OUTCOME_COUNT; k++) {
        results_json_put_object(json, model_outcome_name(k));
        results_json_put_u64(json, "before", campaign_paired_count(type, k, false));
        results_json_put_u64(json, "after", campaign_paired_count(type, k, true));
        results_json_end_object(json);
    }
    results_json_end_object(json);
}

static void put_cost(const struct campaign_paired_type *type, enum scenario_measure measure,
                     enum campaign_rating rating, struct results_json *json)
{
    const struct results_difference *cost = campaign_paired_cost(type, measure);

    results_json_put_object(json, results_cost_name(campaign_sample_cost(measure)));
    results_json_put_i64(json, "before", campaign_paired_round(cost->baseline_mean));
    results_json_put_i64(json, "after", campaign_paired_round(cost->baseline_mean + cost->mean));
    results_json_put_i64(json, "change_low_95", campaign_paired_round(cost->interval.low));
    results_json_put_i64(json, "change_high_95", campaign_paired_round(cost->interval.high));
    results_json_put_string(json, "rating", campaign_rating_name(rating));
    results_json_end_object(json);
}

// Writes the members for one type. Only the type on which I/O is judged has it.
static void put_type(const struct campaign_paired *paired, const struct campaign_paired_type *type,
                     struct results_json *json)
{
    const bool has_io = type->type == paired->io_type;
    struct results_summary summary;

    results_summarize_runs(type->after, paired->n_pairs, 0, &summary);
    results_cut_off_json(&summary.outcomes, json);
    results_json_put_u64(json, "changed_runs", type->n_changed);
    put_outcomes(type, json);
    for (enum scenario_measure k = SCENARIO_MEASURE_DELAY; k <= SCENARIO_MEASURE_LOST_WORK; k++) {
        put_cost(type, k, type->ratings[k], json);
    }
    for (enum scenario_measure k = SCENARIO_MEASURE_BYTES; has_io && k <= SCENARIO_MEASURE_REQUESTS;
         k++) {
        put_cost(type, k, type->ratings[k], json);
    }
    if (type->type == SCENARIO_FAILURE_NONE) {
        put_cost(type, SCENARIO_MEASURE_DURATION, type->ratings[SCENARIO_MEASURE_DURATION], json);
    }
    results_json_put_array(json, "causes");
    enum model_root_cause roots[MODEL_ROOT_COUNT];
    uint32_t n = results_causes_sort(&type->causes, roots);
    for (uint32_t i = 0; i < n && roots[i] != MODEL_ROOT_UNKNOWN; i++) {
        results_json_object(json);
        results_json_put_string(json, "rule", model_root_cause_name(roots[i]));
        results_json_put_u64(json, "runs", type->causes.runs[roots[i]]);
        results_json_end_object(json);
    }
    results_json_end_array(json);
}

static void put_types(const struct campaign_paired *paired, struct results_json *json)
{
    results_json_put_object(json, "failures");
    for (uint32_t i = 0; i < paired->n_types; i++) {
        const struct campaign_paired_type *type = &paired->types[i];

        results_json_put_object(json, scenario_failure_info(type->type)->name);
        results_json_put_string(json, "rating", campaign_rating_name(campaign_paired_rating(type)));
        put_type(paired, type, json);
        if (type->type == SCENARIO_FAILURE_PAUSED) {
            results_json_put_i64(json, "pause_ns", paired->sample->request.pause_ns);
        }
        results_json_end_object(json);
    }
    results_json_end_object(json);
}

static void put_rules(const struct campaign_paired *paired, const char *key,
                      bool (*is_listed)(const struct campaign_paired *, const struct hazard *),
                      struct results_json *json)
{
    results_json_put_array(json, key);
    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        if (is_listed(paired, hazard_at(i))) {
            results_json_string(json, hazard_at(i)->name);
        }
    }
    results_json_end_array(json);
}

void campaign_paired_json(const struct campaign_paired *paired, struct results_json *json)
{
    static const char *const verdicts[] = {[CAMPAIGN_VERDICT_UNCHANGED] = "unchanged",
                                           [CAMPAIGN_VERDICT_NO_REGRESSION] = "no-regression",
                                           [CAMPAIGN_VERDICT_FEWER_FAILURES] = "fewer-failures",
                                           [CAMPAIGN_VERDICT_REGRESSION] = "regression"};

    results_json_object(json);
    results_json_put_string(json, "verdict", verdicts[paired->verdict]);
    results_json_put_u64(json, "runs", paired->n_pairs);
    results_json_put_bool(json, "disables_recovery", paired->disables_recovery);
    put_types(paired, json);
    put_rules(paired, "new_known_issues", campaign_paired_brings_in, json);
    put_rules(paired, "failing_known_issues", campaign_paired_fails_by, json);
    results_json_key(json, "changes");
    campaign_settings_json(&paired->sample->settings, paired->baseline, json);
    results_json_end_object(json);
}
