// SPDX-License-Identifier: GPL-3.0-or-later
//
// The sentences around the tables of a sweep.
#include <inttypes.h>
#include <sqlite3.h>
#include <string.h>

#include "flink/hazards/keys.h"
#include "flink/hazards/timeouts.h"
#include "results/database/definition.h"
#include "results/recommend/text/losses.h"
#include "results/recommend/text/parts.h"
#include "util/names.h"
#include "util/shown.h"

#define SLOW_FAILURE_FACTOR 2.0 // of the job's normal duration

void table_begin_sentence(struct results_text *text)
{
    results_text_add(text, text->size > 0 && text->data[text->size - 1] != '\n' ? " " : "");
}

void table_end_note(struct results_text *text)
{
    if (text->size > 0 && text->data[text->size - 1] == ' ') {
        text->size--;
    }
    results_text_add(text, text->size > 0 && text->data[text->size - 1] != '\n' ? "\n" : "");
}

void table_separate(uint32_t n_left, struct results_text *text)
{
    results_text_add(text, n_left > 1 ? ", " : n_left == 1 ? " and " : "");
}

void table_describe_values(const struct survey *survey, uint32_t point, uint64_t axes,
                           const char *link, struct results_text *text)
{
    while (axes != 0) {
        const int a = __builtin_ctzll(axes);
        const uint32_t value = survey->points[point].values[a];
        char words[RESULTS_UNITS_SIZE];
        axes &= axes - 1;
        results_shown(text, survey_axis_title(&survey->axes[a]));
        results_text_add(text, link);
        results_shown(text, value != SURVEY_NONE ? survey_value(&survey->axes[a], value, words)
                                                 : "its default");
        table_separate((uint32_t)__builtin_popcountll(axes), text);
    }
}

static bool is_option(const struct survey_axis *axis, const char *key)
{
    return axis->key != NULL && strcmp(axis->key, key) == 0;
}

void table_name_conditions(const struct survey *survey, const char *separator,
                           const char *last_separator, struct results_text *text)
{
    uint32_t left = 0;
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        left += survey->axes[a].is_condition && survey->axes[a].n_values > 1 ? 1 : 0;
    }
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        if (survey->axes[a].is_condition && survey->axes[a].n_values > 1) {
            results_shown(text, survey->axes[a].name);
            left--;
            results_text_add(text, left > 1 ? separator : left == 1 ? last_separator : "");
        }
    }
}

// Whether an axis has a path that starts with `prefix`. A scenario may differ in anything but the
// failure that a sweep puts in its place.
static bool varies(const struct survey *survey, const char *prefix)
{
    bool is_of_scenario = !survey->changes_faults ||
                          (strcmp(prefix, "faults") != 0 && strcmp(prefix, "failure") != 0);
    survey = survey_unpooled(survey);
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        const struct survey_axis *axis = &survey->axes[a];
        const char *path = is_option(axis, KEY_STORAGE_DIR) ? "storage" : axis->path;
        if (axis->n_values > 1 &&
            (util_starts_with(path, prefix) || (is_of_scenario && strcmp(path, "scenario") == 0))) {
            return true;
        }
    }
    return survey->n_axes == 0 && survey->n_points > 1;
}

static bool varies_failure(const struct survey *survey)
{
    return varies(survey, "faults") || varies(survey, "failure");
}

// The axis that changes only a key of a fault, such as its time; NULL if there is none.
static const struct survey_axis *find_fault_key(const struct survey *survey)
{
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        const char *path = survey->axes[a].path;
        if (survey->axes[a].n_values > 1 && util_starts_with(path, "faults.") &&
            strchr(path + strlen("faults."), '.') != NULL) {
            return &survey->axes[a];
        }
    }
    return NULL;
}

// `has_values`: all rows have the same times and lengths.
static void describe_faults(const struct survey_setup *c, bool has_values, uint32_t n_replaced,
                            struct results_text *text)
{
    if (c->has_random_start && !c->adds_failure) {
        results_text_add(text, "random starts in the failure history, which repeats at its end");
        return;
    }
    if (c->first == SCENARIO_FAILURE_COUNT) {
        results_text_add(text, scenario_failure_info(SCENARIO_FAILURE_SCENARIO)->phrase);
        scenario_describe_replaced(n_replaced, text);
        return;
    }
    results_text_add(text, scenario_failure_info(c->first)->phrase);
    if (has_values && c->first == SCENARIO_FAILURE_PAUSED) {
        results_text_format(text, " of %s", c->pause);
    }
    if (has_values && c->failure_time[0] != '\0') {
        results_text_format(text, " at %s", c->failure_time);
    }
    if (has_values && n_replaced > 0 && c->n_faults > 0 && c->moment[0] == '\0' && !c->repeats) {
        results_text_add(text, " at random times");
    }
    results_text_add(text, c->repeats ? " that repeats" : "");
    scenario_describe_replaced(n_replaced, text);
    if (c->n_faults > 1) {
        results_text_format(text, "%s and %" PRIu32 " other fault%s", n_replaced > 0 ? "," : "",
                            c->n_faults - 1, c->n_faults == 2 ? "" : "s");
    }
}

// A hung run lasts longer and meets a repeated fault more often, so the rows can differ widely.
static void describe_failovers(const struct survey *survey, struct results_text *text)
{
    double least = (double)INFINITY;
    double most = 0;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        if (point->n_runs > 0) {
            const double mean = round(10 * (double)point->total_failovers / point->n_runs) / 10;
            least = fmin(least, mean);
            most = fmax(most, mean);
        }
    }
    results_text_format(text, " (%.1f", least);
    if (least < most) {
        results_text_format(text, " to %.1f", most);
    }
    results_text_add(text, " failovers per run)");
}

static void describe_failure(const struct table_builder *b, struct results_text *text)
{
    const struct survey *survey = b->study->survey;
    const struct survey_axis *key = find_fault_key(survey_unpooled(survey));
    if (key != NULL && !varies(survey, "failure")) {
        describe_faults(&b->setup, false, survey->n_replaced_faults, text);
        results_text_add(text, ", with ");
        results_shown(text, key->path);
        results_text_add(text, " varied");
    } else if (varies_failure(survey)) {
        results_text_add(text, survey->source != NULL       ? "the faults of each condition"
                               : varies(survey, "scenario") ? "each scenario's own faults"
                                                            : "the failure that each row names");
        scenario_describe_replaced(survey->n_replaced_faults, text);
    } else {
        describe_faults(&b->setup, true, survey->n_replaced_faults, text);
        if (b->setup.failure == SCENARIO_FAILURE_SCENARIO && b->center->n_runs > 0) {
            describe_failovers(survey, text);
        }
    }
}

void table_describe_conditions(const struct table_builder *b, enum sweep_table_kind kind,
                               struct results_text *text)
{
    const struct survey *survey = b->study->survey;
    // The table of the answer names the failure.
    if (table_is_short(b) && survey->n_replaced_faults == 1 && b->setup.n_faults == 1 &&
        b->setup.moment[0] == '\0' && !b->setup.has_lower_bounds) {
        results_text_add(text, "Random failure times replace the scenario's fault.");
        return;
    }
    results_text_add(text, "Simulated: ");
    describe_failure(b, text);
    if (b->setup.storage[0] != '\0' && !varies(survey, "storage") &&
        !varies(survey, "config-file")) {
        results_text_add(text, ", on ");
        results_shown(text, b->setup.storage);
    }
    results_text_add(text, ". Means");
    for (uint32_t a = 0, n = 0; survey->source != NULL && a < survey->source->n_axes; a++) {
        if (survey_pools_axis(survey, &survey->source->axes[a])) {
            results_text_add(text, n++ == 0 ? " over all values of " : " and ");
            results_shown(text, survey->source->axes[a].name);
        }
    }
    results_text_format(text, "%s; I/O %s failure.", b->omits_margins[kind] ? "" : " with 95% CI",
                        survey->has_usual_io || survey->n_failover_runs + survey->n_causes == 0
                            ? "without a"
                            : "includes the");
    if (b->center->all[SURVEY_DELAY].n == 0) {
        results_text_add(text, " These runs lack the delay.");
    }
    if (b->setup.has_lower_bounds) {
        results_text_add(text, " " SCENARIO_LOWER_BOUNDS);
    }
}

void table_describe_columns(const struct table_builder *b, enum sweep_table_kind kind,
                            struct results_text *text)
{
    const struct survey *survey = b->survey;
    bool has_other_runs = false;
    const struct study_objective *objective = b->study->objective;
    // Without a choice, the label of each row tells whether it has the fixes.
    if (tradeoff_grid_has_fixes(survey) && b->study->has_choice &&
        (kind == SWEEP_TABLE_GRID || kind == SWEEP_TABLE_CHANGES)) {
        table_begin_sentence(text);
        results_text_format(text, "These %s have the fixes.",
                            kind == SWEEP_TABLE_GRID ? "cells" : "rows");
    }
    if (kind == SWEEP_TABLE_CHANGES && (!b->is_brief || !b->study->has_choice)) {
        table_begin_sentence(text);
        if (objective != NULL && objective->name != NULL) {
            results_text_add(text, "The objective is ");
            results_shown(text, objective->name);
        } else {
            results_text_format(
                text, "Change compares lost work with %s%s",
                survey->fixed != survey->current ? "the fixes alone" : "current",
                b->study->n_with_runs > 1 && b->study->has_choice ? " in the same condition" : "");
        }
        results_text_char(text, '.');
    }
    for (uint32_t i = 0; i < survey->n_points; i++) {
        has_other_runs |= survey->points[i].is_stopped ||
                          (survey->has_close_runs && survey->points[i].n_runs > survey->tuning);
    }
    // Only sweeps of 0.6.0 and earlier have such rows.
    if (has_other_runs) {
        table_begin_sentence(text);
        results_text_add(text, "Rows differ in their runs, so compare them by their change.");
    }
}

void table_note_no_effect(const struct table_builder *b, uint32_t a, struct results_text *text)
{
    const struct survey_axis *axis = &b->survey->axes[a];
    uint32_t low = SURVEY_NONE;
    uint32_t high = 0;
    for (uint32_t i = 0; i < b->survey->n_points; i++) {
        const uint32_t value = b->survey->points[i].values[a];
        // A short screen does not name the rejected values, so its range must not invite them.
        const bool is_named = !table_is_short(b) || (tradeoff_is_in_table(b->tradeoff, a, i) &&
                                                     !tradeoff_rejects_value(b->tradeoff, a, i));
        if (tradeoff_is_in_grid(b->survey, i) && value != SURVEY_NONE && is_named) {
            low = value < low ? value : low;
            high = value > high ? value : high;
        }
    }
    results_text_add(text, b->effects[a] == EFFECT_NONE ? "No effect in these runs"
                                                        : "Less than 5% effect in these runs");
    if (axis->numeric && low < high) {
        results_text_add(text, " from ");
        results_shown(text, axis->texts[low]);
        results_text_add(text, " to ");
        results_shown(text, axis->texts[high]);
    }
    results_text_char(text, '.');
}

void table_explain_flat(struct table_builder *b, uint32_t a, struct results_text *text)
{
    const struct survey_axis *axis = &b->survey->axes[a];
    const struct survey_setup *c = &b->setup;
    bool is_wait = is_option(axis, KEY_WORKER_WAIT);
    bool is_for_recovery = axis->is_log_setting || is_wait;
    const char *reason = NULL;
    if (is_for_recovery && !c->recovers) {
        reason = "Job recovery is disabled.";
    } else if (is_for_recovery && b->center->n_failover == 0) {
        reason = "No JobManager failed.";
    } else if (axis->is_log_setting) {
        reason = losses_explain_setting(b->tradeoff, a);
    } else if (is_wait && c->failure == SCENARIO_FAILURE_KILLED && c->n_faults == 1 &&
               b->center->causes[MODEL_CAUSE_WORKER_LATE] <= 0) {
        reason = "No TaskManager reported late.";
    } else if (c->is_flink && strstr(axis->path, "recoup.") != NULL) {
        reason = "If this policy builds on the profile hardened, add --set profile=hardened.";
    }
    // The settings of the event log often share their reason.
    if (reason != NULL && reason != b->last_reason) {
        table_begin_sentence(text);
        results_text_add(text, reason);
        b->last_reason = reason;
    }
}

void table_describe_other_settings(const struct table_builder *b, const struct survey_point *point,
                                   uint32_t varied, struct results_text *text)
{
    const struct survey *survey = b->survey;
    size_t start = text->size;
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        const struct survey_axis *axis = &survey->axes[a];
        if (a == varied || b->is_omitted[a] || tradeoff_is_given(axis) || axis->n_values < 2 ||
            point->values[a] == SURVEY_NONE || (varied == SURVEY_NONE && !axis->is_log_setting)) {
            continue;
        }
        bool is_averaged = varied != SURVEY_NONE && table_is_grouped(axis);
        results_text_add(text, text->size > start ? ", " : start > 0 ? " With " : "With ");
        results_shown(text, survey_axis_title(axis));
        results_text_char(text, ' ');
        results_shown(text, is_averaged ? "averaged" : axis->texts[point->values[a]]);
    }
    results_text_add(text, text->size > start ? ":" : "");
}

void table_note_late_reports(const struct survey *survey, struct results_text *text)
{
    const struct survey_axis *axis = &survey->axes[0];
    uint32_t longest = SURVEY_NONE;
    for (uint32_t i = 0; is_option(axis, KEY_WORKER_WAIT) && i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        if (point->n_runs > 0 && (longest == SURVEY_NONE || point->values[0] > longest) &&
            point->causes[MODEL_CAUSE_WORKER_LATE] >
                RESULTS_CLEAR_SHARE * point->all[SURVEY_LOST_WORK].mean) {
            longest = point->values[0];
        }
    }
    if (longest != SURVEY_NONE) {
        table_begin_sentence(text);
        results_text_add(text, "With ");
        results_shown(text, axis->texts[longest]);
        results_text_add(text, ", live TaskManagers report too late and their work is lost.");
    }
}

void table_note_other_side(const struct table_builder *b, const struct survey_axis *axis,
                           struct results_text *text)
{
    const struct hazard_timeout_sides sides = hazard_timeout_sides(axis->key);
    const enum scenario_failure_type types[] = {sides.harmed_if_shorter, sides.harmed_if_longer};
    for (size_t i = 0; axis->unused == NULL && !varies_failure(b->study->survey) && i < 2; i++) {
        if (types[i] != SCENARIO_FAILURE_NONE && types[i] != b->setup.failure) {
            table_begin_sentence(text);
            results_text_format(text, "A %s value can do harm %s (--failure %s).",
                                i == 0 ? "short" : "long", scenario_failure_occasion(types[i]).text,
                                scenario_failure_info(types[i])->word);
        }
    }
}

void table_note_slow_failures(struct table_builder *b, struct row row, const char *value,
                              struct results_text *text)
{
    const struct survey_point *point = row.n == 1 ? &row.survey->points[row.points[0]] : NULL;
    // The delay of a failed run is the time until it failed.
    double normal_ns = b->center->all[SURVEY_MAKESPAN].mean - b->center->all[SURVEY_DELAY].mean;
    struct results_outcomes failed = {0};
    double elapsed_ns = 0;
    for (uint32_t i = 0; point != NULL && i < point->n_runs; i++) {
        const struct survey_run *run = &point->runs[i];
        bool has_failed = run->outcome == MODEL_OUTCOME_FAILED && point->n_members == 0;
        results_outcomes_add(&failed, has_failed ? run->outcome : MODEL_OUTCOME_FINISHED,
                             run->cause);
        elapsed_ns += has_failed ? run->values[SURVEY_DELAY] : 0;
    }
    if (failed.bad == 0 || b->center->outcomes.bad > 0 ||
        !(elapsed_ns / failed.bad > SLOW_FAILURE_FACTOR * normal_ns)) {
        return;
    }
    struct survey_setup setup;
    int code = survey_read_setup(row.survey, point, &setup);
    b->code = b->code == SQLITE_OK ? code : b->code;
    table_begin_sentence(text);
    results_text_add(text, "With ");
    results_shown(text, value);
    results_text_add(text, ", ");
    results_outcomes_explain(&failed, text);
    results_text_format(
        text, " only after a mean of %s%s; the job takes %s.",
        util_estimate_in(NULL, b->delay_unit, elapsed_ns / failed.bad, (double)NAN).text,
        setup.restarts ? " with restarts" : "",
        util_estimate_in(NULL, b->delay_unit, normal_ns, (double)NAN).text);
}
