// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sentences on whether the runs of a sweep meet the scenario's bounds, and on faults and options
// that had no effect on them.
#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "results/recommend/text/text.h"
#include "util/shown.h"

#define POINTS_NAMED_MAX 3u
#define FAULTS_NAMED_MAX 4u
#define SAME_SHARE 0.25 // points whose shares of idle runs differ by less are counted together

static void name_point(const struct survey *survey, const struct survey_point *point,
                       struct results_text *text)
{
    if (survey->n_points > 1) {
        results_text_add(text, " with ");
        results_shown(text, point->label);
    }
}

// --- bounds --------------------------------------------------------------------------------------

static void describe_point_bounds(const struct survey_point *point, const char *subject,
                                  struct results_text *text)
{
    for (uint32_t i = 0; i < point->n_bounds; i++) {
        results_text_begin_sentence(text);
        results_text_format(text, "%s, ", subject);
        results_bound_describe(&point->bounds[i], text);
        results_text_char(text, '.');
    }
}

void study_describe_bounds(const struct study *study, struct results_text *text)
{
    const struct survey *survey = study->survey;
    const struct tradeoff *shown = &study->tradeoffs[study->shown];
    const struct survey_point *untested = NULL;
    uint32_t n_points = 0;
    uint32_t n_tested = 0;
    uint32_t n_missed = 0;
    uint32_t n_untested = 0;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        bool is_open = results_bounds_have(point->bounds, point->n_bounds, RESULTS_BOUND_UNTESTED);
        untested = is_open && untested == NULL ? point : untested;
        n_untested += is_open;
        n_tested += point->n_bounds > 0 && (!is_open || survey_misses_bound(point));
        n_points += point->n_bounds > 0;
        n_missed += survey_misses_bound(point);
    }
    if (survey->n_points == 1) {
        describe_point_bounds(&survey->points[0], "In these runs", text);
        return;
    }
    if (n_tested > 0) {
        results_text_begin_sentence(text);
        results_text_format(text, "%" PRIu32 " of %" PRIu32 " points miss a bound of `expect`.",
                            n_missed, n_points);
    }
    if (n_tested > 0 && study->has_choice && shown->best != SURVEY_NONE) {
        describe_point_bounds(&shown->survey->points[shown->best], "With the chosen setting", text);
    }
    for (uint32_t i = 0; untested != NULL && i < untested->n_bounds; i++) {
        if (untested->bounds[i].state == RESULTS_BOUND_UNTESTED) {
            results_text_begin_sentence(text);
            results_text_format(text, "At %" PRIu32 " of %" PRIu32 " points, ", n_untested,
                                n_points);
            results_bound_describe(&untested->bounds[i], text);
            results_text_char(text, '.');
        }
    }
}

// --- faults and options without effect -----------------------------------------------------------

static const struct results_fault_count *find_fault(const struct survey_point *point,
                                                    const char *name)
{
    for (uint32_t i = 0; i < point->faults.n; i++) {
        if (strcmp(point->faults.list[i].name, name) == 0) {
            return &point->faults.list[i];
        }
    }
    return NULL;
}

static double idle_share(const struct results_fault_count *count, enum results_idleness idleness)
{
    return (double)count->idle[idleness] / count->runs;
}

// One sentence for all points if they are alike. Otherwise, it names those that stand out.
static void describe_fault(const struct survey *survey, const struct results_fault_count *first,
                           enum results_idleness idleness, struct results_text *text)
{
    struct results_fault_count total = *first;
    double least = 1;
    double most = 0;
    uint32_t n = 0;
    total.runs = total.idle[idleness] = 0;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct results_fault_count *count = find_fault(&survey->points[i], first->name);
        if (count != NULL) {
            total.runs += count->runs;
            total.idle[idleness] += count->idle[idleness];
            least = fmin(least, idle_share(count, idleness));
            most = fmax(most, idle_share(count, idleness));
        }
    }
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct results_fault_count *count = find_fault(&survey->points[i], first->name);
        if (count != NULL && idle_share(count, idleness) >= least + SAME_SHARE &&
            n++ < POINTS_NAMED_MAX) {
            results_text_begin_sentence(text);
            results_fault_count_describe(count, idleness, text);
            name_point(survey, &survey->points[i], text);
            results_text_char(text, '.');
        }
    }
    if (most < least + SAME_SHARE || least > 0 || n > POINTS_NAMED_MAX) {
        results_text_begin_sentence(text);
        results_text_add(text, n > 0 ? "Over all points, " : "");
        results_fault_count_describe(&total, idleness, text);
        results_text_add(text, n > POINTS_NAMED_MAX ? "; the view v_fault has each point." : ".");
    }
}

struct idle_fault {
    const struct results_fault_count *count;
    enum results_idleness idleness;
};

// Lists the first faults that are idle in some run, each once for each way. Returns their number,
// which exceeds FAULTS_NAMED_MAX if there are more.
static uint32_t find_idle_faults(const struct survey *survey,
                                 struct idle_fault found[FAULTS_NAMED_MAX + 1])
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct results_fault_counts *faults = &survey->points[i].faults;
        for (uint32_t k = 0; k < faults->n * RESULTS_IDLENESS_COUNT && n <= FAULTS_NAMED_MAX; k++) {
            const struct idle_fault fault = {&faults->list[k / RESULTS_IDLENESS_COUNT],
                                             (enum results_idleness)(k % RESULTS_IDLENESS_COUNT)};
            bool is_new = results_fault_is_idle(faults, k / RESULTS_IDLENESS_COUNT, fault.idleness);
            for (uint32_t j = 0; is_new && j < n; j++) {
                is_new = found[j].idleness != fault.idleness ||
                         strcmp(found[j].count->name, fault.count->name) != 0;
            }
            if (is_new) {
                found[n++] = fault;
            }
        }
    }
    return n;
}

void study_describe_idle_faults(const struct survey *survey, struct results_text *text)
{
    struct idle_fault found[FAULTS_NAMED_MAX + 1];
    survey = survey_unpooled(survey);
    uint32_t n = find_idle_faults(survey, found);
    for (uint32_t i = 0; i < n && i < FAULTS_NAMED_MAX; i++) {
        describe_fault(survey, found[i].count, found[i].idleness, text);
    }
    results_text_add(text, n > FAULTS_NAMED_MAX ? " The view v_fault has the other faults." : "");
}

bool study_has_often_idle_fault(const struct survey *survey)
{
    survey = survey_unpooled(survey);
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct results_fault_counts *faults = &survey->points[i].faults;
        for (uint32_t k = 0; k < faults->n; k++) {
            for (enum results_idleness how = 0; how < RESULTS_IDLENESS_COUNT; how++) {
                if (results_fault_is_idle(faults, k, how) &&
                    idle_share(&faults->list[k], how) >= SAME_SHARE) {
                    return true;
                }
            }
        }
    }
    return false;
}

void study_describe_unused_options(const struct survey *survey, struct results_text *text)
{
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        if (survey->axes[a].unused != NULL && survey->axes[a].n_values > 1) {
            results_text_begin_sentence(text);
            results_shown(text, survey->axes[a].unused);
        }
    }
}

void study_validity_json(const struct survey *survey, struct results_json *json)
{
    survey = survey_unpooled(survey);
    results_json_put_array(json, "unused_options");
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        if (survey->axes[a].unused != NULL) {
            results_json_string(json, survey->axes[a].name);
        }
    }
    results_json_end_array(json);
    results_json_put_array(json, "point_checks");
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        if (point->n_runs > 0) {
            results_json_object(json);
            results_json_put_string(json, "point", point->stored_label);
            results_fault_counts_json(&point->faults, json);
            results_bounds_json(point->bounds, point->n_bounds, json);
            results_json_end_object(json);
        }
    }
    results_json_end_array(json);
}
