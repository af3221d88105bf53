// SPDX-License-Identifier: GPL-3.0-or-later
//
// Applies a question to a survey: which points are candidates, and what each of their runs costs.
#include <stdlib.h>
#include <string.h>

#include "results/database/statement.h"
#include "results/recommend/objective/parts.h"
#include "util/allocate.h"
#include "util/label.h"
#include "util/sort.h"
#include "util/stored.h"

void *recommend_alloc(struct recommendation *r, size_t count, size_t size)
{
    void *memory = sim_arena_alloc_zero(&r->arena, count > 0 ? count : 1, size, 16);

    if (memory == NULL) {
        util_out_of_memory();
    }
    return memory;
}

static int64_t round_clamped(double value)
{
    if (value >= 9.2e18) {
        return INT64_MAX;
    }
    return value <= -9.2e18 ? INT64_MIN : (int64_t)(value + (value < 0.0 ? -0.5 : 0.5));
}

static uint32_t seed_index(const struct recommendation *r, int64_t seed)
{
    uint32_t low = 0;
    uint32_t high = r->n_seeds;

    while (low < high) {
        uint32_t middle = low + (high - low) / 2;

        if (r->seeds[middle] < seed) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

static const char *label_of(const struct survey_point *point)
{
    if (point->stored_label[0] != '\0') {
        return point->stored_label;
    }
    return point->command[0] != '\0' ? results_label_of_command(point->command) : "all";
}

static void select_points(struct recommendation *r)
{
    r->points = recommend_alloc(r, r->survey->n_points, sizeof(*r->points));
    for (uint32_t i = 0; i < r->survey->n_points; i++) {
        const struct survey_point *source = &r->survey->points[i];

        if (source->is_excluded) {
            continue;
        }
        if (source->n_runs == 0) {
            r->n_without_runs++;
            continue;
        }
        r->points[r->n_points++] =
            (struct recommend_point){.source = source,
                                     .label = label_of(source),
                                     .n_parts = source->n_members > 0 ? source->n_members : 1};
        r->selects_condition |= source->condition != r->points[0].source->condition;
    }
}

static const struct survey_point *part_of(const struct survey_point *point, uint32_t index)
{
    return point->n_members > 0 ? point->members[index] : point;
}

static void list_seeds(struct recommendation *r)
{
    int64_t *seeds = recommend_alloc(r, r->opened.n_runs, sizeof(*seeds));
    size_t n = 0;

    for (uint32_t i = 0; i < r->n_points; i++) {
        for (uint32_t m = 0; m < r->points[i].n_parts; m++) {
            const struct survey_point *part = part_of(r->points[i].source, m);

            for (uint32_t k = 0; k < part->n_runs; k++) {
                seeds[n++] = (int64_t)part->runs[k].seed;
            }
        }
    }
    util_sort_i64(seeds, n);
    for (size_t i = 0; i < n; i++) {
        if (i == 0 || seeds[i] != seeds[r->n_seeds - 1]) {
            seeds[r->n_seeds++] = seeds[i];
        }
    }
    r->seeds = seeds;
    r->common = r->n_points > 1 && r->n_seeds < n; // independent points never share a seed
}

struct scenario_statistic recommend_statistic(const struct recommend_question *q, uint32_t index)
{
    return index == RECOMMEND_GOAL ? q->goal.statistic : q->bounds[index].statistic;
}

// Reads the values of a bound or of the goal. Rankings use the effective delay, so a question about
// `delay` means that.
static int read_values(struct recommendation *r, struct recommend_runs *runs, uint32_t index)
{
    const struct recommend_question *q = r->question;
    bool is_goal = index == RECOMMEND_GOAL;
    uint32_t n = runs->source->n_runs;
    struct results_value *read = util_calloc(n, sizeof(*read));
    double *prices = util_calloc(n, sizeof(*prices));
    int64_t *values = runs->values[index] = recommend_alloc(r, n, sizeof(*values));
    int code = SQLITE_OK;

    for (uint32_t t = 0; code == SQLITE_OK && t < (is_goal ? q->goal.n_terms : 1); t++) {
        const struct model_metric *metric =
            is_goal ? q->goal.terms[t].metric : q->bounds[index].metric;
        bool is_delay = strcmp(metric->name, "delay") == 0;

        code =
            survey_read_metric(r->survey, runs->source,
                               is_delay ? scenario_metric_find("effective-delay") : metric, read);
        for (uint32_t i = 0; i < n; i++) {
            r->missing = r->missing == NULL && read[i].null ? metric : r->missing;
            prices[i] += (double)read[i].value * q->goal.terms[t].nanousd;
            values[i] = is_goal && q->goal.priced ? round_clamped(prices[i]) : read[i].value;
        }
    }
    free(read);
    free(prices);
    return code;
}

static int read_runs(struct recommendation *r, const struct survey_point *source,
                     struct recommend_runs *runs)
{
    uint32_t *positions = recommend_alloc(r, source->n_runs, sizeof(*positions));

    *runs =
        (struct recommend_runs){.source = source,
                                .seeds = recommend_alloc(r, source->n_runs, sizeof(*runs->seeds)),
                                .positions = r->survey->is_stratified ? positions : NULL};
    for (uint32_t i = 0; i < source->n_runs; i++) {
        positions[i] = source->runs[i].position;
        runs->seeds[i] = seed_index(r, (int64_t)source->runs[i].seed);
    }
    int code = read_values(r, runs, RECOMMEND_GOAL);

    for (uint32_t b = 0; code == SQLITE_OK && source->n_members == 0 && b < r->question->n_bounds;
         b++) {
        code = read_values(r, runs, b);
    }
    return code;
}

int recommend_select(struct recommendation *r)
{
    int code = SQLITE_OK;

    select_points(r);

    list_seeds(r);
    for (uint32_t i = 0; code == SQLITE_OK && i < r->n_points; i++) {
        struct recommend_point *point = &r->points[i];
        uint32_t n = point->source->n_members;

        point->parts = n > 0 ? recommend_alloc(r, n, sizeof(*point->parts)) : &point->runs;
        code = read_runs(r, point->source, &point->runs);
        for (uint32_t m = 0; code == SQLITE_OK && m < n; m++) {
            code = read_runs(r, point->source->members[m], &point->parts[m]);
        }
    }
    return code;
}

static bool loses_more(const void *a, const void *b, const void *context)
{
    (void)context;
    return ((const struct recommend_cause *)a)->ns > ((const struct recommend_cause *)b)->ns;
}

int recommend_read_point(struct recommendation *r, uint32_t point)
{
    const struct survey_point *source = r->points[point].source;
    struct results_text canonical;
    int code;

    for (enum model_cause cause = 0; cause < MODEL_CAUSE_COUNT; cause++) {
        if (source->causes[cause] > 0) {
            r->causes[r->n_causes++] = (struct recommend_cause){cause, source->causes[cause]};
        }
    }
    util_sort(r->causes, r->n_causes, sizeof(*r->causes), loses_more, NULL);
    for (uint32_t p = 0; p < MODEL_PHASE_COUNT; p++) {
        r->phases[p] = source->phases[p] * (double)source->total_failovers / source->n_runs;
    }
    results_text_init(&canonical);
    code = survey_read_scenario(r->survey, source, &canonical);
    r->scenario = survey_copy(&r->opened, results_text_string(&canonical));
    results_text_release(&canonical);
    return r->scenario == NULL ? SQLITE_NOMEM : code;
}
