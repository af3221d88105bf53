// SPDX-License-Identifier: GPL-3.0-or-later
//
// A comparison with a baseline as JSON.
#include "commands/check/paired.h"
#include "experiment/run/cut_off.h"

static void put_shift(const struct stats_shift *shift, struct util_json *json)
{
    util_json_put_u64(json, "before", shift->before);
    util_json_put_u64(json, "after", shift->after);
    util_json_put_u64(json, "new", shift->added);
    util_json_put_u64(json, "fixed", shift->removed);
}

static void put_outcomes(const struct check_paired_type *type, struct util_json *json)
{
    util_json_put_object(json, "failed_runs");
    put_shift(&type->comparison.bad, json);
    util_json_put_string(json, "rating",
                         check_rating_name(type->ratings[SCENARIO_MEASURE_OUTCOME]));
    util_json_end_object(json);
    util_json_put_object(json, "outcomes");
    for (enum model_outcome k = MODEL_OUTCOME_FAILED; k < MODEL_OUTCOME_COUNT; k++) {
        util_json_put_object(json, model_outcome_name(k));
        util_json_put_u64(json, "before", check_paired_count(type, k, false));
        util_json_put_u64(json, "after", check_paired_count(type, k, true));
        util_json_end_object(json);
    }
    util_json_end_object(json);
}

static void put_cost(const struct check_paired_type *type, enum scenario_measure measure,
                     enum check_rating rating, struct util_json *json)
{
    const struct stats_difference *cost = check_paired_cost(type, measure);

    util_json_put_object(json, run_cost_name(check_sample_cost(measure)));
    util_json_put_i64(json, "before", check_paired_round(cost->baseline_mean));
    util_json_put_i64(json, "after", check_paired_round(cost->baseline_mean + cost->mean));
    util_json_put_i64(json, "change_low_95", check_paired_round(cost->interval.low));
    util_json_put_i64(json, "change_high_95", check_paired_round(cost->interval.high));
    util_json_put_string(json, "rating", check_rating_name(rating));
    util_json_end_object(json);
}

// Writes the members for one type. Only the type on which I/O is judged has it.
static void put_type(const struct check_paired *paired, const struct check_paired_type *type,
                     struct util_json *json)
{
    const bool has_io = type->type == paired->io_type;
    struct run_summary summary;

    stats_summarize_runs(type->after, paired->n_pairs, 0, &summary);
    run_cut_off_json(&summary.outcomes, json);
    util_json_put_u64(json, "changed_runs", type->n_changed);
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
    util_json_put_array(json, "causes");
    enum model_root_cause roots[MODEL_ROOT_COUNT];
    uint32_t n = run_causes_sort(&type->causes, roots);
    for (uint32_t i = 0; i < n && roots[i] != MODEL_ROOT_UNKNOWN; i++) {
        util_json_object(json);
        util_json_put_string(json, "rule", model_root_cause_name(roots[i]));
        util_json_put_u64(json, "runs", type->causes.runs[roots[i]]);
        util_json_end_object(json);
    }
    util_json_end_array(json);
}

static void put_types(const struct check_paired *paired, struct util_json *json)
{
    util_json_put_object(json, "failures");
    for (uint32_t i = 0; i < paired->n_types; i++) {
        const struct check_paired_type *type = &paired->types[i];

        util_json_put_object(json, scenario_failure_info(type->type)->name);
        util_json_put_string(json, "rating", check_rating_name(check_paired_rating(type)));
        put_type(paired, type, json);
        if (type->type == SCENARIO_FAILURE_PAUSED) {
            util_json_put_i64(json, "pause_ns", paired->sample->request.pause_ns);
        }
        util_json_end_object(json);
    }
    util_json_end_object(json);
}

static void put_rules(const struct check_paired *paired, const char *key,
                      bool (*is_listed)(const struct check_paired *, const struct hazard *),
                      struct util_json *json)
{
    util_json_put_array(json, key);
    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        if (is_listed(paired, hazard_at(i))) {
            util_json_string(json, hazard_at(i)->name);
        }
    }
    util_json_end_array(json);
}

void check_paired_json(const struct check_paired *paired, struct util_json *json)
{
    static const char *const verdicts[] = {[CHECK_VERDICT_UNCHANGED] = "unchanged",
                                           [CHECK_VERDICT_NO_REGRESSION] = "no-regression",
                                           [CHECK_VERDICT_FEWER_FAILURES] = "fewer-failures",
                                           [CHECK_VERDICT_REGRESSION] = "regression"};

    util_json_object(json);
    util_json_put_string(json, "verdict", verdicts[paired->verdict]);
    util_json_put_u64(json, "runs", paired->n_pairs);
    util_json_put_bool(json, "disables_recovery", paired->disables_recovery);
    put_types(paired, json);
    put_rules(paired, "new_known_issues", check_paired_brings_in, json);
    put_rules(paired, "failing_known_issues", check_paired_fails_by, json);
    util_json_key(json, "changes");
    check_settings_json(&paired->sample->settings, paired->baseline, json);
    util_json_end_object(json);
}
