// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tables of the sensitivity sweeps. Each varies one timeout under some failure types, and
// chooses nothing.
#include <inttypes.h>
#include <sqlite3.h>
#include <string.h>

#include "results/recommend/text/text.h"
#include "util/allocate.h"
#include "util/shown.h"

#define TAB DOCUMENT_CELL
#define UNIT DOCUMENT_UNIT

int study_name_side(const struct survey *survey, const struct survey_point *point,
                    struct results_text *text)
{
    struct survey_setup setup = {.failure = SCENARIO_FAILURE_COUNT};
    const int code = survey_read_setup(survey, point, &setup);

    for (uint32_t a = 1; a < survey->n_axes; a++) {
        const struct survey_axis *axis = &survey->axes[a];
        char value[RESULTS_UNITS_SIZE];

        results_text_add(text, a > 1 ? ", " : "");
        if (setup.failure != SCENARIO_FAILURE_COUNT &&
            (strcmp(axis->path, "faults") == 0 || strcmp(axis->path, "failure") == 0)) {
            results_text_add(text, scenario_failure_info(setup.failure)->label);
        } else if (point->values[a] != SURVEY_NONE) {
            results_shown(text, survey_axis_title(axis));
            results_text_char(text, '=');
            results_shown(text, survey_value(axis, point->values[a], value));
        }
    }
    return code;
}

// The point under the same failure whose value is that of the fixes; or NULL.
static const struct survey_point *find_start(const struct survey *survey,
                                             const struct survey_point *point)
{
    for (const struct survey_point *other = survey->points;
         other < survey->points + survey->n_points; other++) {
        if (other->n_runs > 0 && other->settings[0].text != NULL &&
            strcmp(other->settings[0].text, survey->fixed_value) == 0 &&
            survey_distance(survey, point, other) == (point->values[0] != other->values[0])) {
            return other;
        }
    }
    return NULL;
}

// Of the points with one value, that which ends badly most often, or else adds the most delay.
static const struct survey_point *find_most_harmed(const struct survey *survey, uint32_t value)
{
    const struct survey_point *worst = NULL;
    double worst_bad = 0;
    double worst_ns = 0;

    for (const struct survey_point *p = survey->points; p < survey->points + survey->n_points;
         p++) {
        const struct survey_point *start = find_start(survey, p);

        if (p->n_runs == 0 || p->values[0] != value || start == NULL || start == p) {
            continue;
        }
        const double bad = (double)p->outcomes.bad - start->outcomes.bad;
        const double ns = p->all[SURVEY_DELAY].mean - start->all[SURVEY_DELAY].mean;

        if (worst == NULL || results_rank(bad, ns, worst_bad, worst_ns) > 0) {
            worst = p;
            worst_bad = bad;
            worst_ns = ns;
        }
    }
    return worst;
}

// Appends the cells that name a point, and those of its outcomes.
static void begin_row(const struct survey *survey, const struct survey_point *point, bool has_name,
                      bool has_wrong, struct results_text *text)
{
    const struct choice_cell cell = tradeoff_count(point);
    char value[RESULTS_UNITS_SIZE];

    results_shown(text, has_name ? survey_axis_title(&survey->axes[0]) : "");
    results_text_add(text, TAB);
    results_shown(text, survey_value(&survey->axes[0], point->values[0], value));
    results_text_add(text, TAB);
    const int code = study_name_side(survey, point, text);

    if (code != SQLITE_OK) {
        util_fatal(sqlite3_errstr(code));
    }
    results_text_format(text, TAB "%" PRIu32 "/%" PRIu32, cell.failed, cell.runs);
    if (has_wrong) {
        results_text_format(text, TAB "%" PRIu32, cell.wrong);
    }
}

// The shortest and the longest value, each under the failure that harms it most.
static void add_extremes(const struct survey *survey, bool has_wrong, struct results_text *text)
{
    const uint32_t last = survey->axes[0].n_values - 1;
    bool has_name = true;

    for (uint32_t value = 0; last > 0 && value <= last; value += last) {
        const struct survey_point *point = find_most_harmed(survey, value);

        if (point == NULL) {
            continue;
        }
        begin_row(survey, point, has_name, has_wrong, text);
        for (enum survey_metric metric = SURVEY_LOST_WORK; metric <= SURVEY_DELAY; metric++) {
            const struct claim change = tradeoff_compare(find_start(survey, point), point, metric);

            results_text_add(text, TAB);
            tradeoff_describe_change(&change, true, text);
        }
        results_text_char(text, '\n');
        has_name = false;
    }
}

static void add_all(const struct study *study, const struct survey *survey, bool has_wrong,
                    struct results_text *text)
{
    bool has_name = true;

    for (const struct survey_point *p = survey->points; p < survey->points + survey->n_points;
         p++) {
        if (p->n_runs > 0 && p->values[0] != SURVEY_NONE) {
            begin_row(survey, p, has_name, has_wrong, text);
            table_add_mean(p, SURVEY_LOST_WORK, sweep_find_unit(study->survey, SURVEY_LOST_WORK),
                           text);
            table_add_mean(p, SURVEY_DELAY, sweep_find_unit(study->survey, SURVEY_DELAY), text);
            results_text_add(text, find_start(survey, p) == p ? TAB "with the fixes\n" : "\n");
            has_name = false;
        }
    }
}

static bool any_has_wrong_output(const struct survey *whole)
{
    for (const struct survey *s = whole->sensitivities;
         s < whole->sensitivities + whole->n_sensitivities; s++) {
        for (uint32_t i = 0; i < s->n_points; i++) {
            if (tradeoff_count(&s->points[i]).wrong > 0) {
                return true;
            }
        }
    }
    return false;
}

void study_add_timeouts(const struct study *study, struct document *document)
{
    const struct survey *whole = study->survey;

    if (whole->hides_sensitivities || whole->n_sensitivities == 0) {
        return;
    }
    const bool has_wrong = any_has_wrong_output(whole);
    const char *wrong = has_wrong ? TAB "Wrong" : "";
    const uint32_t first = document->n_blocks;
    struct results_text extremes = {0};
    struct results_text all = {0};

    results_text_format(&extremes,
                        "Other timeout" TAB "Value" TAB "Worst case" TAB "Failed%s" TAB "Lost" TAB
                        "Delay\n",
                        wrong);
    results_text_format(&all,
                        "Timeout" TAB "Value" TAB "Failure" TAB "Failed%s" TAB "Lost" UNIT "%s" TAB
                        "Delay" UNIT "%s" TAB "\n",
                        wrong, sweep_find_unit(whole, SURVEY_LOST_WORK).name,
                        sweep_find_unit(whole, SURVEY_DELAY).name);
    for (uint32_t i = 0; i < whole->n_sensitivities; i++) {
        if (whole->sensitivities[i].n_axes > 0) {
            add_extremes(&whole->sensitivities[i], has_wrong, &extremes);
            add_all(study, &whole->sensitivities[i], has_wrong, &all);
        }
    }
    document_add(document, DOCUMENT_TABLE, DOCUMENT_SHORT, has_wrong ? "lrlrrrr" : "lrlrrr",
                 &extremes);
    document_limit(document, first, DOCUMENT_FULL);
    document_add(document, DOCUMENT_TABLE, DOCUMENT_VERBOSE, has_wrong ? "lrlrrrrl" : "lrlrrrl",
                 &all);
    document_format(document, DOCUMENT_TEXT, DOCUMENT_VERBOSE,
                    "No timeout changes the I/O. The advice fits the timeouts to the longest "
                    "pause, and shortens them only with --longest-pause.");
    for (uint32_t i = 0; i < whole->n_sensitivities; i++) {
        struct results_text about = {0};

        results_shown(&about, whole->sensitivities[i].about);
        document_add(document, DOCUMENT_TEXT, DOCUMENT_VERBOSE, NULL, &about);
    }
}
