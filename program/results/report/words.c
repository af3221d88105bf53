// SPDX-License-Identifier: GPL-3.0-or-later
//
// The report in words: warnings and commands.
#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "results/database/definition.h"
#include "results/database/statement.h"
#include "results/recommend/text/text.h"
#include "results/report/parts.h"
#include "results/survey/review.h"
#include "scenarios/loader/loader.h"
#include "sim/assert.h"
#include "util/shell.h"

const char *overview_figure_name(enum overview_figure figure)
{
    static const char *const names[OVERVIEW_FIGURES] = {
        "pareto", "difference", "axis",     "heat",  "causes",  "outage",
        "curve",  "timeline",   "requests", "price", "settings"};

    SIM_ASSERT(figure < OVERVIEW_FIGURES);
    return names[figure];
}

// --- warnings ------------------------------------------------------------------------------------

static void warn_plan(const struct survey *survey, struct results_text *text)
{
    for (uint32_t b = 0; b < SURVEY_BROKEN; b++) {
        if (survey->n_broken[b] > 0) {
            results_text_format(text, "%" PRIu64 " planned runs have no result: %s.\n",
                                survey->n_broken[b], survey_broken_name((enum survey_broken)b));
        }
    }
}

static void warn_violations(const struct survey *survey, const struct survey_point *point,
                            struct results_text *text)
{
    struct results_text lines = {0};

    survey_describe_violations(survey, point, &lines);
    for (const char *line = results_text_string(&lines); *line != '\0';) {
        size_t size = strcspn(line, "\n") + 1;

        if (survey->n_points > 1) {
            results_text_format(text, "Setting #%td: ", point - survey->points + 1);
        }
        results_text_bytes(text, line, size);
        line += size;
    }
    results_text_release(&lines);
}

static void warn_rules(const struct survey *survey, const struct survey_point *best,
                       struct results_text *text)
{
    const struct survey_point *affected = survey_most_affected(survey);

    if (survey->n_points == 1) { // otherwise the notes of the trade-off have them
        survey_describe_flags(survey, best, text);
    }
    warn_violations(survey, best, text);
    if (affected != NULL && affected != best &&
        (affected->outcomes.bad > 0 || best->n_violations == 0)) {
        warn_violations(survey, affected, text);
    }
}

static void warn_samples(const struct survey *survey, struct results_text *text)
{
    static const struct {
        unsigned warning;
        const char *problem, *advice;
    } warnings[] = {
        {RESULTS_WARNING_FEW_RUNS, "There are fewer than 10 runs", "Add runs."},
        {RESULTS_WARNING_SKEWED, "The results are skewed",
         "The confidence intervals may be too narrow. Add runs."},
        {RESULTS_WARNING_HEAVY_TAIL, "Outliers dominate the mean", "Use the percentiles instead."},
        {RESULTS_WARNING_NO_FAILURE, "No JobManager failed", "These runs do not test recovery."}};

    for (size_t w = 0; w < sizeof(warnings) / sizeof(warnings[0]); w++) {
        uint32_t n = 0;

        for (uint32_t i = 0; i < survey->n_points; i++) {
            const struct survey_point *point = &survey->points[i];

            n += !point->is_stopped && (point->warnings & warnings[w].warning) != 0 ? 1 : 0;
        }
        if (n > 0) {
            results_text_add(text, warnings[w].problem);
            if (survey->n_points > 1) {
                results_text_format(text, " in %u of %u settings", n, survey->n_points);
            }
            results_text_format(text, ". %s\n", warnings[w].advice);
        }
    }
    if (survey->n_points > 1 && !survey->common_seeds && survey->tuning == 0) {
        results_text_add(text,
                         "The settings have different seeds, so comparisons are less precise.\n");
    }
}

void overview_alerts(const struct overview *overview, struct results_text *text)
{
    const struct survey *survey = overview->survey;
    const struct hazard_report *plan = &overview->changes.plan;
    size_t start = text->size;

    study_describe_staleness(survey, text);
    results_text_add(text, text->size > start ? "\n" : "");
    warn_plan(survey, text);
    if (survey->n_bugs > 0) {
        results_text_format(text,
                            "%" PRIu64 " runs violated an invariant without a known cause. This is "
                            "a bug in Recoup, and their results may be wrong.\n",
                            survey->n_bugs);
    }
    if (strchr(survey->versions, ',') != NULL) {
        results_text_format(text, "The runs come from several versions of Recoup (%s).\n",
                            survey->versions);
    }
    for (uint32_t i = 0; i < plan->n_findings; i++) {
        if (plan->findings[i].warning != NULL) {
            results_text_format(text, "%s\n", plan->findings[i].warning);
        }
    }
}

void overview_diagnostics(const struct overview *overview, struct results_text *text)
{
    const struct survey *survey = overview->survey;

    warn_rules(survey, &survey->points[overview->focus.center], text);
    if (survey->outcomes.bad > 0 && survey->n_points > 1) {
        results_text_add(text, "Over all settings, ");
        results_outcomes_explain(&survey->outcomes, text);
        results_text_add(text, ".\n");
    }
    if (survey->outcomes.bad > 0) {
        results_text_add(text,
                         "Means include failed and hung runs. " RESULTS_EFFECTIVE_DELAY_NOTE "\n");
    }
    warn_samples(survey, text);
    if (survey->n_left_out > 0) {
        results_text_format(text, "This report omits the single runs of %u scenario%s.\n",
                            survey->n_left_out, survey->n_left_out == 1 ? "" : "s");
    }
}

// --- commands ------------------------------------------------------------------------------------

// The value of a key at the start of a line of the sweep file; "" when there is none.
static void definition_value(const char *definition, const char *key, struct results_text *value)
{
    size_t size = strlen(key);

    for (const char *line = definition; *line != '\0';) {
        size_t length = strcspn(line, "\n");

        if (length > size && strncmp(line, key, size) == 0 && line[size] == ':') {
            const char *from = line + size + 1;
            size_t rest = length - size - 1;
            const char *comment = memchr(from, '#', rest);

            rest = comment != NULL ? (size_t)(comment - from) : rest;
            while (rest > 0 && *from == ' ') {
                from++;
                rest--;
            }
            while (rest > 0 && from[rest - 1] == ' ') {
                rest--;
            }
            results_text_bytes(value, from, rest);
            return;
        }
        line += length + (line[length] == '\n' ? 1 : 0);
    }
}

static void set_option(struct results_text *text, const char *path, const char *value)
{
    struct results_text word;

    results_text_init(&word);
    results_text_format(&word, "%s=%s", path, value);
    results_text_add(text, " --set ");
    results_shell_word(text, results_text_string(&word));
    results_text_release(&word);
}

// A label may be "7.11s", which Flink's keys do not take.
static const char *exact_value(const struct survey_axis *axis, uint32_t value,
                               char exact[SCENARIO_UNITS_TEXT])
{
    if (axis->quantity != RESULTS_QUANTITY_DURATION || !axis->numeric) {
        return axis->texts[value];
    }
    scenario_units_duration_text(llround(axis->numbers[value]), exact);
    return exact;
}

static void set_axis(struct results_text *text, const struct survey_axis *axis, uint32_t value)
{
    char exact[SCENARIO_UNITS_TEXT];

    set_option(text, axis->path, exact_value(axis, value, exact));
}

// The labels of single runs are "path=value, path=value", where values may hold commas themselves.
static void set_options_of_label(struct results_text *text, const char *label)
{
    while (*label != '\0') {
        const char *end = label;
        struct results_text word;

        // A new value starts behind ", " where a path and '=' follow without a blank or a brace.
        for (;;) {
            const char *next = strstr(end, ", ");
            size_t path;

            if (next == NULL) {
                end += strlen(end);
                break;
            }
            path = strcspn(next + 2, "= {}[]:");
            end = next;
            if (next[2 + path] == '=') {
                break;
            }
            end = next + 2;
        }
        results_text_init(&word);
        results_text_bytes(&word, label, (size_t)(end - label));
        results_text_add(text, " --set ");
        results_shell_word(text, results_text_string(&word));
        results_text_release(&word);
        label = end + (end[0] == ',' ? 2 : 0);
    }
}

void overview_command(const struct survey *survey, const struct survey_point *point,
                      const char *program, struct results_text *text)
{
    struct results_text file;
    size_t name = strlen(point->scenario);
    bool known;

    if (point->command[0] != '\0') {
        results_shell_word(text, program);
        results_text_format(text, " %s", point->command);
        if (point->n_runs > 0) {
            results_text_format(text, " --seed %" PRId64, point->runs[0].seed);
        }
        return;
    }
    results_text_init(&file);
    definition_value(survey->definition, "scenario", &file);
    known = file.size > 0;
    if (!known) {
        results_text_add(&file, "SCENARIO");
    }
    results_shell_word(text, program);
    results_text_add(text, " run ");
    results_shell_word(text, results_text_string(&file));
    results_text_release(&file);
    for (uint32_t a = 0; point->values != NULL && a < survey->n_axes; a++) {
        if (point->values[a] != SURVEY_NONE) {
            set_axis(text, &survey->axes[a], point->values[a]);
        }
    }
    if (!survey->is_sweep && strlen(point->label) > name) {
        set_options_of_label(text, point->label + name + 2);
    }
    if (point->n_runs > 0) {
        results_text_format(text, " --seed %" PRId64, point->runs[0].seed);
    }
    if (!known) {
        results_text_format(text, " # SCENARIO: the file of '%s'; its path is not in the database",
                            point->scenario);
    }
}
