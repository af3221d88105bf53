// SPDX-License-Identifier: GPL-3.0-or-later
//
// A recommendation for programs: one object, integers only. Means of counts are in thousandths,
// shares and probabilities in millionths; what is not known is null.
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "flink/hazards/print.h"
#include "results/recommend/objective/parts.h"
#include "results/recommend/choice/study.h"
#include "results/recommend/text/text.h"
#include "scenarios/loader/flink_keys.h"
#include "results/statistics/warnings.h"
#include "util/json.h"

struct writer {
    const struct recommendation *r;
    struct results_json json;
};

static bool is_count(const char *unit)
{
    return strcmp(unit, "count") == 0;
}

static void put_value(struct writer *w, const char *key, const char *unit, double value)
{
    results_json_put_rounded(&w->json, key, is_count(unit) ? 1e3 * value : value);
}

static void put_interval(struct writer *w, const char *prefix, const char *unit,
                         const struct results_interval *interval)
{
    char key[64];

    (void)snprintf(key, sizeof(key), "%slow_95", prefix);
    put_value(w, key, unit, interval->low);
    (void)snprintf(key, sizeof(key), "%shigh_95", prefix);
    put_value(w, key, unit, interval->high);
}

static void put_unit(struct writer *w, const char *unit)
{
    results_json_put_string(&w->json, "unit", is_count(unit) ? "milli-count" : unit);
}

static void put_question(struct writer *w)
{
    const struct recommend_question *q = w->r->question;

    results_json_put_string(&w->json, "sweep", w->r->survey->name);
    results_json_put_string(&w->json, "about", w->r->survey->about);
    results_json_put_string(&w->json, "minimize", q->goal.text);
    results_json_put_string(&w->json, "across", q->across);
    results_json_put_bool(&w->json, "selects_condition", w->r->selects_condition);
    put_unit(w, q->goal.unit);
    results_json_key(&w->json, "at_most");
    results_json_array(&w->json);
    for (uint32_t b = 0; b < q->n_bounds; b++) {
        results_json_object(&w->json);
        results_json_put_string(&w->json, "bound", q->bounds[b].text);
        put_unit(w, q->bounds[b].metric->unit);
        put_value(w, "limit", q->bounds[b].metric->unit, (double)q->bounds[b].limit);
        results_json_end_object(&w->json);
    }
    results_json_end_array(&w->json);
}

static void put_levels(struct writer *w, const struct recommend_point *point)
{
    results_json_key(&w->json, "axes");
    results_json_object(&w->json);
    for (uint32_t axis = 0; axis < w->r->survey->n_axes; axis++) {
        results_json_put_string(
            &w->json, w->r->survey->axes[axis].name,
            point->source->values[axis] == SURVEY_NONE ? NULL : point->source->settings[axis].text);
    }
    results_json_end_object(&w->json);
}

static void put_worst(struct writer *w, const char *unit, const struct recommend_measured *measured)
{
    if (w->r->question->across != NULL) {
        results_json_put_string(&w->json, "worst_condition",
                                w->r->opened.conditions[measured->worst->condition].label);
        put_value(w, "worst", unit, measured->worst_value);
    }
}

static void put_point(struct writer *w, uint32_t index)
{
    const struct recommend_question *q = w->r->question;
    const struct recommend_point *point = &w->r->points[index];
    uint32_t n_failover = 0;

    for (uint32_t m = 0; m < point->n_parts; m++) {
        n_failover += point->parts[m].source->n_failover;
    }
    results_json_put_string(&w->json, "point", point->label);
    results_json_put_i64(&w->json, "point_id", point->source->id);
    results_json_put_string(&w->json, "profile", point->source->profile);
    results_json_put_string(&w->json, "command",
                            point->source->command[0] != '\0' ? point->source->command : NULL);
    put_levels(w, point);
    results_json_put_u64(&w->json, "runs",
                         point->n_parts > 1 ? point->source->outcomes.runs : point->source->n_runs);
    results_json_put_u64(&w->json, "unfinished", point->source->outcomes.bad);
    results_json_put_string(&w->json, "flagged",
                            point->source->flagged != NULL ? point->source->flagged->name : NULL);
    results_outcomes_json(&point->source->outcomes, &w->json);
    results_json_put_u64(&w->json, "failed_over", n_failover);
    put_value(w, q->goal.statistic.kind == SCENARIO_MEAN ? "mean" : "value", q->goal.unit,
              point->goal.value);
    put_worst(w, q->goal.unit, &point->goal);
    put_interval(w, "", q->goal.unit, &point->goal.interval);
    put_value(w, "mean_failover", q->goal.unit, point->goal_hit.value);
    put_interval(w, "failover_", q->goal.unit, &point->goal_hit.interval);
    results_json_key(&w->json, "bounds");
    results_json_array(&w->json);
    for (uint32_t b = 0; b < q->n_bounds; b++) {
        results_json_object(&w->json);
        put_value(w, "value", q->bounds[b].metric->unit, point->bounds[b].value);
        put_interval(w, "", q->bounds[b].metric->unit, &point->bounds[b].interval);
        put_worst(w, q->bounds[b].metric->unit, &point->bounds[b]);
        if (!survey_measures(point->source, q->bounds[b].metric)) {
            results_json_put_bool(&w->json, "not_tested", true);
        }
        results_json_put_bool(&w->json, "meets", point->bounds[b].meets);
        results_json_end_object(&w->json);
    }
    results_json_end_array(&w->json);
    results_json_put_bool(&w->json, "meets", point->meets);
    results_json_key(&w->json, "warnings");
    results_json_array(&w->json);
    for (unsigned id = 0; id < RESULTS_WARNING_COUNT; id++) {
        if ((point->warnings & 1u << id) != 0) {
            results_json_string(&w->json, results_warning_name((enum results_warning_id)id));
        }
    }
    results_json_end_array(&w->json);
}

static void put_difference(struct writer *w, const struct recommend_difference *d)
{
    const char *unit = w->r->question->goal.unit;

    results_json_key(&w->json, "difference");
    results_json_object(&w->json);
    results_json_put_u64(&w->json, "pairs", d->n);
    put_value(w, "mean", unit, d->mean);
    put_interval(w, "", unit, &d->t);
    results_json_put_bool(&w->json, "excludes_zero", d->certain);
    results_json_put_bool(&w->json, "clear", d->clear);
    results_json_put_string(&w->json, "claim", claim_state_name(d->claim.state));
    results_json_put_bool(&w->json, "too_few_common_runs", d->lacks_common_runs);
    results_json_end_object(&w->json);
}

static void put_compared(struct writer *w, const char *key, uint32_t index)
{
    results_json_key(&w->json, key);
    if (index == RECOMMEND_NONE) {
        results_json_null(&w->json);
        return;
    }
    results_json_object(&w->json);
    put_point(w, index);
    if (index == w->r->runner_up) {
        put_difference(w, &w->r->runner_up_difference);
    }
    results_json_end_object(&w->json);
}

static void put_neighbours(struct writer *w)
{
    results_json_key(&w->json, "neighbours");
    results_json_array(&w->json);
    for (uint32_t i = 0; i < w->r->n_neighbours; i++) {
        const struct recommend_neighbour *n = &w->r->neighbours[i];

        results_json_object(&w->json);
        results_json_put_string(&w->json, "axis", w->r->survey->axes[n->axis].name);
        put_point(w, n->point);
        put_difference(w, &n->goal);
        results_json_end_object(&w->json);
    }
    results_json_end_array(&w->json);
}

static void put_effects(struct writer *w)
{
    const struct recommendation *r = w->r;

    results_json_key(&w->json, "effects");
    results_json_array(&w->json);
    for (uint32_t i = 0; i < r->effects.n_effects; i++) {
        const struct results_effect *e = &r->effects.effects[i];

        results_json_object(&w->json);
        results_json_put_string(&w->json, "axis", r->survey->axes[e->a].name);
        results_json_put_string(&w->json, "with",
                                e->b == RESULTS_NO_FACTOR ? NULL : r->survey->axes[e->b].name);
        results_json_put_u64(&w->json, "df", e->df);
        results_json_put_rounded(&w->json, "share_ppm", 1e6 * e->share);
        results_json_put_rounded(&w->json, "f_milli", 1e3 * e->f);
        results_json_put_rounded(&w->json, "p_ppm", 1e6 * e->p);
        results_json_end_object(&w->json);
    }
    for (uint32_t axis = 0; r->indices != NULL && axis < r->survey->n_axes; axis++) {
        results_json_object(&w->json);
        results_json_put_string(&w->json, "axis", r->survey->axes[axis].name);
        results_json_put_rounded(&w->json, "first_ppm", 1e6 * r->indices[axis].first);
        results_json_put_rounded(&w->json, "total_ppm", 1e6 * r->indices[axis].total);
        results_json_end_object(&w->json);
    }
    results_json_end_array(&w->json);
}

static void put_causes(struct writer *w)
{
    const struct survey_point *answer = w->r->points[recommend_answer(w->r)].source;
    char remedy[HAZARD_TEXT_SIZE];

    results_json_key(&w->json, "lost_work_by_cause");
    results_json_array(&w->json);
    for (uint32_t i = 0; i < w->r->n_causes; i++) {
        results_json_object(&w->json);
        results_json_put_string(&w->json, "cause", model_cause_name(w->r->causes[i].cause));
        results_json_put_rounded(&w->json, "mean_ns", w->r->causes[i].ns);
        results_json_put_string(&w->json, "remedy",
                                recommend_remedy(remedy, w->r, w->r->causes[i].cause));
        results_json_end_object(&w->json);
    }
    results_json_end_array(&w->json);
    results_json_put_rounded(&w->json, "outage_mean_ns", answer->all[SURVEY_OUTAGE].mean);
    results_json_key(&w->json, "outage_phases_mean_ns");
    results_json_object(&w->json);
    for (uint32_t p = 0; p < MODEL_PHASE_COUNT; p++) {
        results_json_put_rounded(&w->json, model_phase_name((enum model_phase)p), w->r->phases[p]);
    }
    results_json_end_object(&w->json);
}

static void put_findings(struct writer *w)
{
    const struct survey_point *answer = w->r->points[recommend_answer(w->r)].source;

    results_json_key(&w->json, "findings");
    results_json_array(&w->json);
    for (uint32_t i = 0; i < answer->n_violations; i++) {
        const struct results_violation *f = &answer->violations[i];

        results_json_object(&w->json);
        results_json_put_string(&w->json, "invariant", f->invariant);
        results_json_put_string(&w->json, "hazard", f->hazard[0] != '\0' ? f->hazard : NULL);
        results_json_put_u64(&w->json, "runs", f->runs);
        if (w->r->review.restored) {
            hazard_violation_json(&w->r->review.context, f->root, &w->json);
        }
        results_json_end_object(&w->json);
    }
    results_json_end_array(&w->json);
}

static void put_conditions(struct writer *w)
{
    const struct recommendation *r = w->r;
    const char *moment = r->study.tradeoffs[r->study.shown].setup.moment;

    results_json_put_string(&w->json, "moment", moment[0] != '\0' ? moment : NULL);
    results_json_put_u64(&w->json, "points", r->n_points);
    results_json_put_u64(&w->json, "points_without_runs", r->n_without_runs);
    results_json_put_u64(&w->json, "seeds", r->n_seeds);
    results_json_put_bool(&w->json, "paired", r->common);
    results_json_put_string(&w->json, "recoup", r->survey->versions);
    results_json_put_string(&w->json, "resolved_scenario", r->scenario);
}

void recommend_json(const struct recommendation *r, struct results_text *text)
{
    struct writer w = {.r = r};

    results_json_init(&w.json, text);
    results_json_object(&w.json);
    results_json_put_i64(&w.json, "schema", 1);
    put_question(&w);
    results_json_put_string(&w.json, "status", tradeoff_status_name(study_status(&r->study)));
    results_json_put_bool(&w.json, "found", r->best != RECOMMEND_NONE);
    put_compared(&w, "best", r->best);
    put_compared(&w, "nearest", r->best == RECOMMEND_NONE ? r->nearest : RECOMMEND_NONE);
    put_compared(&w, "runner_up", r->runner_up);
    put_neighbours(&w);
    put_effects(&w);
    put_causes(&w);
    put_findings(&w);
    struct results_text command = {0};

    study_describe_command(&r->study, &command);
    results_json_put_string(&w.json, "command",
                            command.size > 0 ? results_text_string(&command) : NULL);
    results_text_release(&command);
    study_own_options_json(&r->study, &w.json);
    put_conditions(&w);
    study_validity_json(r->survey, &w.json);
    results_json_end_object(&w.json);
    results_text_char(text, '\n');
}
