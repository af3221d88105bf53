// SPDX-License-Identifier: GPL-3.0-or-later
//
// A pairwise comparison as text and as JSON.
#include <inttypes.h>

#include "campaigns/regression/paired.h"
#include "models/version.h"
#include "util/table.h"

static const char *const rating_names[] = {[CAMPAIGN_RATING_TOLERATED] = "ok",
                                           [CAMPAIGN_RATING_BETTER] = "better",
                                           [CAMPAIGN_RATING_UNCERTAIN] = "uncertain",
                                           [CAMPAIGN_RATING_PRICE] = "price",
                                           [CAMPAIGN_RATING_WORSE] = "worse"};

static const char *label_of(uint32_t measure)
{
    return measure == SCENARIO_MEASURE_OUTCOME
               ? "failed runs"
               : results_cost_label(campaign_sample_cost((enum scenario_measure)measure));
}

// A baseline that was edited by hand can have means at the limits of the type.
static int64_t rounded(double value)
{
    return llround(fmax(-9e18, fmin(9e18, value)));
}

static const char *format_cost(char buffer[RESULTS_PAGE_WIDTH_MIN], uint32_t measure, double value)
{
    return results_cost_format(buffer, campaign_sample_cost((enum scenario_measure)measure),
                               rounded(value));
}

// Appends "mean lost work rose from 8 slot-h to 20 slot-h".
static void put_movement(const struct campaign_paired *paired, uint32_t measure,
                         struct results_text *text)
{
    const struct results_difference *difference = &paired->differences[measure];
    const char *verb = difference->mean > 0 ? "rose" : "fell";
    char before[RESULTS_PAGE_WIDTH_MIN];
    char after[RESULTS_PAGE_WIDTH_MIN];

    if (measure == SCENARIO_MEASURE_OUTCOME) {
        results_text_format(text, "failed runs %s from %" PRIu32 " to %" PRIu32 " of %" PRIu32,
                            verb, paired->bad_before, paired->bad_after, paired->n_pairs);
        return;
    }
    results_text_format(text, "mean %s %s from %s to %s", label_of(measure), verb,
                        format_cost(before, measure, difference->baseline_mean),
                        format_cost(after, measure, difference->baseline_mean + difference->mean));
}

static void put_verdict(const struct campaign_paired *paired, struct results_text *text)
{
    switch (paired->verdict) {
    case CAMPAIGN_VERDICT_UNCHANGED:
        results_text_format(text, "all %" PRIu32 " runs have the same results as before",
                            paired->n_pairs);
        break;
    case CAMPAIGN_VERDICT_NO_REGRESSION:
        results_text_add(text, "no clear regression");
        break;
    case CAMPAIGN_VERDICT_FEWER_FAILURES:
        put_movement(paired, SCENARIO_MEASURE_OUTCOME, text);
        break;
    case CAMPAIGN_VERDICT_REGRESSION:
        results_text_add(text, "regression: ");
        if (paired->disables_recovery) {
            results_text_add(text, "the change disables job recovery");
        } else {
            put_movement(paired, paired->worst_measure, text);
        }
        break;
    }
    results_text_char(text, '\n');
}

static void add_cost_row(struct util_table *table, const struct campaign_paired *paired,
                         uint32_t measure)
{
    const struct results_difference *difference = &paired->differences[measure];
    double scale = fabs(difference->baseline_mean) / 100;
    char value[RESULTS_PAGE_WIDTH_MIN];

    util_table_add(table, label_of(measure));
    util_table_add(table, format_cost(value, measure, difference->baseline_mean));
    util_table_add(table,
                   format_cost(value, measure, difference->baseline_mean + difference->mean));
    if (scale > 0 && paired->n_pairs > 1) {
        util_table_format(table, "%+" PRId64 "%% ± %.0f%%", rounded(difference->mean / scale),
                          (difference->interval.high - difference->interval.low) / 2 / scale);
    } else {
        util_table_add(table, "");
    }
    util_table_add(table, rating_names[paired->ratings[measure]]);
}

static void put_table(const struct campaign_paired *paired, struct results_text *text)
{
    struct util_table table;

    util_table_init(&table, "lrrrl");
    util_table_format(&table, "%" PRIu32 " crashes", paired->n_pairs);
    util_table_add(&table, "Baseline");
    util_table_add(&table, "Now");
    util_table_add(&table, "Change (95% CI)");
    util_table_end_row(&table);
    util_table_add(&table, label_of(SCENARIO_MEASURE_OUTCOME));
    util_table_format(&table, "%" PRIu32, paired->bad_before);
    util_table_format(&table, "%" PRIu32, paired->bad_after);
    util_table_format(&table, "%" PRIu32 " new, %" PRIu32 " fixed", paired->broken,
                      paired->rescued);
    util_table_add(&table, rating_names[paired->ratings[SCENARIO_MEASURE_OUTCOME]]);
    for (uint32_t i = SCENARIO_MEASURE_DELAY; i < CAMPAIGN_RATED_COUNT; i++) {
        add_cost_row(&table, paired, i);
    }
    util_table_finish(&table, 0, text);
}

static void put_causes(const struct campaign_paired *paired, struct results_text *text)
{
    if (paired->n_causes == 0) {
        return;
    }
    bool is_observed = paired->causes[0].runs > 0;
    results_text_add(text,
                     is_observed ? "known issues in the newly failing runs: " : "possible cause: ");
    for (uint32_t i = 0; i < paired->n_causes; i++) {
        results_text_format(text, "%s%s", i > 0 ? ", " : "", paired->causes[i].hazard->name);
        if (is_observed) {
            results_text_format(text, " in %" PRIu32 " run%s", paired->causes[i].runs,
                                paired->causes[i].runs == 1 ? "" : "s");
        }
    }
    results_text_format(text, " (recoup help %s)\n", paired->causes[0].hazard->name);
}

void campaign_paired_text(const struct campaign_paired *paired, struct results_text *text)
{
    if (paired->n_changed == 0 && !paired->scenario_changed) {
        return;
    }
    put_verdict(paired, text);
    campaign_settings_text(&paired->sample->settings, paired->baseline, text);
    if (paired->model_changed) {
        results_text_format(text, "changed: Recoup's model: %d (was %" PRIu32 ")\n", MODEL_VERSION,
                            paired->baseline->model);
    } else if (!paired->scenario_changed) {
        results_text_add(text, "the scenario is unchanged, so the baseline was edited or comes "
                               "from a different build\n");
    }
    put_causes(paired, text);
    if (paired->n_changed > 0) {
        put_table(paired, text);
    }
}

void campaign_paired_warnings(const struct campaign_paired *paired, struct results_text *text)
{
    if (paired->verdict == CAMPAIGN_VERDICT_REGRESSION) {
        return;
    }
    for (uint32_t i = 0; i < CAMPAIGN_RATED_COUNT; i++) {
        if (paired->ratings[i] == CAMPAIGN_RATING_UNCERTAIN) {
            results_text_add(text, "warning: ");
            put_movement(paired, i, text);
            results_text_add(text, "; more runs are needed to confirm a regression\n");
            return;
        }
    }
}

static void put_measure_json(const struct campaign_paired *paired, uint32_t measure,
                             struct results_json *json)
{
    const struct results_difference *difference = &paired->differences[measure];

    results_json_key(json, results_cost_name(campaign_sample_cost((enum scenario_measure)measure)));
    results_json_object(json);
    results_json_put_i64(json, "before", rounded(difference->baseline_mean));
    results_json_put_i64(json, "after", rounded(difference->baseline_mean + difference->mean));
    results_json_put_i64(json, "change_low_95", rounded(difference->interval.low));
    results_json_put_i64(json, "change_high_95", rounded(difference->interval.high));
    results_json_put_string(json, "rating", rating_names[paired->ratings[measure]]);
    results_json_end_object(json);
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
    results_json_put_u64(json, "changed_runs", paired->n_changed);
    results_json_put_bool(json, "disables_recovery", paired->disables_recovery);
    results_json_key(json, "failed_runs");
    results_json_object(json);
    results_json_put_u64(json, "before", paired->bad_before);
    results_json_put_u64(json, "after", paired->bad_after);
    results_json_put_u64(json, "new", paired->broken);
    results_json_put_u64(json, "fixed", paired->rescued);
    results_json_put_string(json, "rating",
                            rating_names[paired->ratings[SCENARIO_MEASURE_OUTCOME]]);
    results_json_end_object(json);
    for (uint32_t i = SCENARIO_MEASURE_DELAY; i < CAMPAIGN_RATED_COUNT; i++) {
        put_measure_json(paired, i, json);
    }
    results_json_key(json, "causes");
    results_json_array(json);
    for (uint32_t i = 0; i < paired->n_causes; i++) {
        results_json_object(json);
        results_json_put_string(json, "rule", paired->causes[i].hazard->name);
        results_json_put_u64(json, "runs", paired->causes[i].runs);
        results_json_end_object(json);
    }
    results_json_end_array(json);
    results_json_key(json, "changes");
    campaign_settings_json(&paired->sample->settings, paired->baseline, json);
    results_json_end_object(json);
}
