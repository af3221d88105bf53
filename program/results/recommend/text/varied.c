// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a sweep says of the axes that the user has varied: their result, the options that move with
// them, and why they may have no effect.
#include <math.h>
#include <sqlite3.h>
#include <string.h>

#include "results/recommend/text/text.h"
#include "results/survey/review.h"
#include "scenarios/loader/flink_keys.h"
#include "util/allocate.h"
#include "util/shown.h"

#define LINKED_VALUES_MAX 6u // of more, only the first and the last are listed
#define NOTABLE_SHARE 0.25   // of the lost work

// --- the result ----------------------------------------------------------------------------------

static void describe_gain(const struct tradeoff *t, struct results_text *text)
{
    static const enum survey_metric metrics[] = {SURVEY_LOST_WORK, SURVEY_DELAY, SURVEY_BYTES};
    static const char *const names[] = {"lost work", "delay", "bytes written"};
    const struct survey *survey = t->survey;
    const char *lead = survey->fixed == survey->current ? " Against the current values: "
                                                        : " Against the unchanged row: ";

    for (size_t i = 0; i < sizeof(metrics) / sizeof(metrics[0]); i++) {
        const struct claim change =
            tradeoff_compare(&survey->points[survey->fixed], &survey->points[t->best], metrics[i]);

        results_text_format(text, "%s%s ", lead, names[i]);
        tradeoff_describe_change(&change, true, text);
        lead = ", ";
    }
    results_text_char(text, '.');
}

void study_describe_best(const struct study *study, struct results_text *text)
{
    const struct tradeoff *t = &study->tradeoffs[study->shown];
    const struct survey *survey = t->survey;

    results_text_add(text, t->best != survey->fixed     ? "The best row has "
                           : t->best == survey->current ? "The current values are best: "
                                                        : "With the fixes, the best row keeps ");
    tradeoff_describe_values(survey, &survey->points[t->best], NULL, " ", text);
    if (study->survey->n_conditions > 1) {
        results_text_add(text, " for ");
        results_shown(text, study->survey->conditions[study->shown].label);
    }
    results_text_char(text, '.');
}

void study_describe_best_gain(const struct study *study, struct results_text *text)
{
    const struct tradeoff *t = &study->tradeoffs[study->shown];

    if (t->survey->fixed != SURVEY_NONE && t->best != t->survey->fixed) {
        describe_gain(t, text);
    }
}

static double mean_loss(const struct survey_point *point)
{
    return point->all[SURVEY_LOST_WORK].mean;
}

bool study_describe_conditions(const struct study *study, struct results_text *text)
{
    const struct survey *whole = study->survey;
    const struct util_unit work = sweep_find_unit(whole, SURVEY_LOST_WORK);
    const struct util_unit delay = sweep_find_unit(whole, SURVEY_DELAY);
    const struct survey_point *ends[2] = {NULL, NULL}; // with the least and the most lost work

    for (uint32_t c = 0; c < whole->n_conditions; c++) {
        if (study_has_runs(study, c)) {
            const struct survey_point *point =
                &whole->points[whole->conditions[c].points[study->tradeoffs[c].center]];

            ends[0] = ends[0] == NULL || mean_loss(point) < mean_loss(ends[0]) ? point : ends[0];
            ends[1] = ends[1] == NULL || mean_loss(point) >= mean_loss(ends[1]) ? point : ends[1];
        }
    }
    if (ends[0] == ends[1]) {
        return false;
    }
    for (size_t i = 0; i < 2; i++) {
        results_text_format(text, "%s%s with ", i == 0 ? "Lost work ranges from " : " to ",
                            util_estimate_in(NULL, work, mean_loss(ends[i]), (double)NAN).text);
        results_shown(text, whole->conditions[ends[i]->condition].label);
    }
    for (size_t i = 0; i < 2; i++) {
        results_text_format(
            text, "%s%s", i == 0 ? ". Their delays are " : " and ",
            util_estimate_in(NULL, delay, ends[i]->all[SURVEY_DELAY].mean, (double)NAN).text);
    }
    results_text_char(text, '.');
    return true;
}

// --- options that move with an axis --------------------------------------------------------------

// The value of a path in the rows that have one value of an axis, or NULL.
static const char *find_linked(const struct survey *survey, uint32_t axis, uint32_t value,
                               const char *path)
{
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_setting *setting = &survey->points[i].settings[axis];

        if (survey->points[i].values[axis] != value || !tradeoff_is_in_grid(survey, i)) {
            continue;
        }
        for (uint32_t k = 0; k < setting->n_with; k++) {
            if (strcmp(setting->with[k].path, path) == 0) {
                return setting->with[k].text;
            }
        }
    }
    return NULL;
}

static void describe_linked(const struct survey *survey, uint32_t a, const char *path,
                            struct results_text *text)
{
    const struct survey_axis *axis = &survey->axes[a];
    const char *key = scenario_flink_key_of_path(path);
    const uint32_t step = axis->n_values > LINKED_VALUES_MAX ? axis->n_values - 1 : 1;
    const char *separator = ": ";

    results_shown(text, key != NULL ? key : path);
    results_text_add(text, " moves with ");
    results_shown(text, survey_axis_title(axis));
    for (uint32_t v = 0; v < axis->n_values; v += step) {
        const char *linked = find_linked(survey, a, v, path);
        char value[RESULTS_UNITS_SIZE];

        if (linked != NULL) {
            results_text_add(text, separator);
            results_shown(text, linked);
            results_text_add(text, " at ");
            results_shown(text, survey_value(axis, v, value));
            separator = ", ";
        }
    }
    results_text_char(text, '.');
}

void study_add_linked(const struct study *study, struct document *document)
{
    const struct tradeoff *t = &study->tradeoffs[study->shown];
    const struct survey *survey = t->survey;

    for (uint32_t a = 0; a < survey->n_axes; a++) {
        const struct survey_setting *setting = &survey->points[t->center].settings[a];

        for (uint32_t k = 0; tradeoff_is_varied(&survey->axes[a]) && k < setting->n_with; k++) {
            struct results_text text = {0};

            describe_linked(survey, a, setting->with[k].path, &text);
            document_add(document, DOCUMENT_NOTE,
                         survey->is_stepwise ? DOCUMENT_VERBOSE : DOCUMENT_SHORTEST, "Linked",
                         &text);
        }
    }
}

// --- a flat sweep --------------------------------------------------------------------------------

void study_describe_object_store(const struct study *study, struct results_text *text)
{
    const struct tradeoff *t = &study->tradeoffs[study->shown];
    const struct survey_point *center = &t->survey->points[t->center];
    const double share = loss_group_ns(center, LOSS_NOT_STORED) / fmax(1, mean_loss(center));
    bool varies_log = false;
    struct survey_review review;

    for (uint32_t a = 0; a < t->survey->n_axes; a++) {
        varies_log |= t->survey->axes[a].is_log_setting && tradeoff_is_varied(&t->survey->axes[a]);
    }
    if (!varies_log || share < NOTABLE_SHARE) {
        return;
    }
    const int code = survey_review_init(&review, t->survey, center);

    if (code != SQLITE_OK) {
        util_fatal(sqlite3_errstr(code));
    }
    if (review.restored && review.scenario.config.storage.durable_at == RECOUP_DURABLE_AT_CLOSE) {
        results_text_format(text,
                            "An object store such as S3 keeps events only once their stage ends, "
                            "which no pause or flush interval changes. To lose up to %.0f%% less "
                            "work, move high-availability.storageDir to HDFS.",
                            100 * share);
    }
    survey_review_release(&review);
}
