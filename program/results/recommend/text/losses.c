// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/text/losses.h"

#include <math.h>
#include <sqlite3.h>
#include <string.h>

#include "flink/hazards/check.h"
#include "results/recommend/changes.h"
#include "results/run/loss_causes.h"
#include "util/allocate.h"
#include "util/shown.h"

static enum loss_group group_of(enum model_cause cause)
{
    return cause == MODEL_CAUSE_RUNNING_AT_CRASH  ? LOSS_RUNNING
           : cause == MODEL_CAUSE_NOT_SNAPSHOTTED ? LOSS_AFTER_SNAPSHOT
           : cause == MODEL_CAUSE_NOT_RECORDED    ? LOSS_NOT_STORED
                                                  : LOSS_RESTARTS;
}

const char *loss_group_name(enum loss_group group)
{
    static const char *const names[] = {"still running", "after the last snapshot",
                                        "not yet stored", "failures and restarts"};
    return names[group];
}

double loss_group_ns(const struct survey_point *point, enum loss_group group)
{
    double sum_ns = 0;
    for (enum model_cause cause = 0; cause < MODEL_CAUSE_COUNT; cause++) {
        sum_ns += group_of(cause) == group ? point->causes[cause] : 0;
    }
    return sum_ns;
}

// --- slow storage --------------------------------------------------------------------------------

static bool describe_backlog(const struct survey_point *point, const char *values,
                             struct results_text *text)
{
    if (!results_backlog_matters(&point->backlog)) {
        return false;
    }
    struct results_text where = {0};
    results_text_add(&where, " for ");
    results_shown(&where, values);
    results_backlog_describe(&point->backlog, results_text_string(&where), text);
    results_text_release(&where);
    return true;
}

bool losses_describe_backlog(const struct tradeoff *t, struct results_text *text)
{
    const struct survey_point *points = t->survey->points;
    const uint32_t start =
        t->tuning.baseline != NULL ? (uint32_t)(t->tuning.baseline - points) : t->survey->fixed;
    const char *values =
        start == t->survey->current ? "the current values" : "the current values with the fixes";
    if (start != SURVEY_NONE && describe_backlog(&points[start], values, text)) {
        return true;
    }
    return t->balanced != SURVEY_NONE &&
           describe_backlog(&points[t->balanced], points[t->balanced].label, text);
}

void losses_describe_worst_backlog(const struct survey *survey, struct results_text *text)
{
    const struct survey_point *worst = NULL;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        if (worst == NULL ||
            results_backlog_share(&point->backlog) > results_backlog_share(&worst->backlog)) {
            worst = point;
        }
    }
    if (worst != NULL) {
        (void)describe_backlog(worst, worst->label, text);
    }
}

// --- flat results --------------------------------------------------------------------------------

static uint32_t find_varied_axis(const struct survey *survey, const char *key)
{
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        const struct survey_axis *axis = &survey->axes[a];
        if (axis->n_values > 1 && axis->key != NULL && strcmp(axis->key, key) == 0) {
            return a;
        }
    }
    return SURVEY_NONE;
}

static uint32_t find_pause_axis(const struct survey *survey)
{
    return find_varied_axis(survey, KEY_MIN_PAUSE);
}

bool losses_are_flat(const struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    const uint32_t pause = find_pause_axis(survey);
    double least_ns = (double)INFINITY;
    double most_ns = 0;
    uint32_t n = 0;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        if (pause != SURVEY_NONE ? tradeoff_is_in_table(t, pause, i)
                                 : tradeoff_is_in_grid(survey, i)) {
            least_ns = fmin(least_ns, survey->points[i].all[SURVEY_LOST_WORK].mean);
            most_ns = fmax(most_ns, survey->points[i].all[SURVEY_LOST_WORK].mean);
            n++;
        }
    }
    // A known issue is the reason already, and a changed setting has a gain of some kind.
    const uint64_t axes = pause != SURVEY_NONE ? SURVEY_AXIS(pause) : TRADEOFF_ALL_AXES;
    return n > 1 && most_ns - least_ns < RESULTS_CLEAR_SHARE * most_ns && survey->is_sweep &&
           t->recommendation.best != SURVEY_NONE && t->recommendation.blocker == NULL &&
           (t->recommendation.changed_axes & axes) == 0;
}

// A longer pause hides other causes, because the same work then counts as not snapshotted.
static const struct survey_point *find_shortest_pause(const struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    const uint32_t pause = find_pause_axis(survey);
    const struct survey_point *found = &survey->points[t->balanced];
    for (uint32_t i = 0; pause != SURVEY_NONE && i < survey->n_points; i++) {
        if (tradeoff_is_in_table(t, pause, i) &&
            survey->points[i].values[pause] < found->values[pause]) {
            found = &survey->points[i];
        }
    }
    return found;
}

// The largest cause of lost work that had finished, unless nearly all was still running.
static enum model_cause find_main_cause(const struct survey_point *point)
{
    enum model_cause main = MODEL_CAUSE_RUNNING_AT_CRASH;
    double most_ns = RESULTS_CLEAR_SHARE * point->all[SURVEY_LOST_WORK].mean;
    for (enum model_cause cause = 0; cause < MODEL_CAUSE_COUNT; cause++) {
        if (cause != MODEL_CAUSE_RUNNING_AT_CRASH && point->causes[cause] > most_ns) {
            main = cause;
            most_ns = point->causes[cause];
        }
    }
    return main;
}

// The hardened profile closes its files more often.
static bool is_in_open_file(const struct tradeoff *t, enum model_cause cause)
{
    return cause == MODEL_CAUSE_NOT_RECORDED && t->setup.is_durable_at_close && t->setup.is_flink;
}

const char *losses_explain_setting(const struct tradeoff *t, uint32_t axis)
{
    const bool is_pause = axis == find_pause_axis(t->survey);
    const struct survey_point *point =
        is_pause ? find_shortest_pause(t) : &t->survey->points[tradeoff_center(t, axis)];
    const enum model_cause cause = find_main_cause(point);
    if (is_in_open_file(t, cause)) {
        return "On this storage, only a stage's end is durable.";
    }
    if (is_pause && cause == MODEL_CAUSE_COORDINATOR_UNSUPPORTED) {
        return "A source or operator has no snapshots, so its stage restarts.";
    }
    if (cause == MODEL_CAUSE_RUNNING_AT_CRASH) {
        return "Nearly all lost work was still running.";
    }
    const double least_ns = RESULTS_CLEAR_SHARE * point->all[SURVEY_LOST_WORK].mean;
    return !is_pause && point->causes[MODEL_CAUSE_NOT_RECORDED] < least_ns
               ? "Little lost work was waiting in the buffer."
               : NULL;
}

// Only a remedy that was simulated, and has helped, is stored.
static bool read_remedy(const struct survey *survey, struct results_text *remedy)
{
    const int code = survey_read_advice(survey, "alternative", remedy);
    if (code != SQLITE_OK) {
        util_fatal(sqlite3_errstr(code));
    }
    return remedy->size > 0;
}

static void describe_main_cause(const struct tradeoff *t, struct results_text *remedy,
                                struct results_text *text)
{
    const struct survey_point *point = find_shortest_pause(t);
    const enum model_cause cause = find_main_cause(point);
    const double percent = 100 * point->causes[cause] / point->all[SURVEY_LOST_WORK].mean;
    results_text_add(text, find_pause_axis(t->survey) != SURVEY_NONE
                               ? "The snapshot pause hardly changes the lost work"
                               : "The swept values hardly change the lost work");
    if (is_in_open_file(t, cause)) {
        results_text_add(text, " on ");
        results_shown(text, t->setup.storage);
        results_text_format(
            text, ", where only a stage's end is durable: %.0f%% of it was not yet stored.",
            percent);
    } else {
        results_text_format(text, ": %.0f%% of it was %s.", percent, results_loss_phrase(cause));
    }
    if (remedy->size > 0) {
        results_text_char(text, ' ');
        results_shown(text, results_text_string(remedy));
    } else if (cause == MODEL_CAUSE_COORDINATOR_UNSUPPORTED) {
        results_text_add(text, " See `recoup help SOURCE-RESTART`.");
    }
}

void losses_describe_flat(const struct tradeoff *t, const struct hazard_context *context,
                          struct results_text *text)
{
    const uint32_t pause = find_pause_axis(t->survey);
    const struct hazard *rule = hazard_find("EQUAL-DURATIONS");
    struct hazard_finding finding;
    struct results_text remedy = {0};
    // Rows without job recovery are always flat. The default sweep has asked for no curve, and a
    // sweep that varies job recovery has the curve in its other rows.
    if (!t->setup.recovers &&
        (t->survey->has_steps || find_varied_axis(t->survey, KEY_RECOVERY) != SURVEY_NONE)) {
        return;
    }
    const bool has_remedy = read_remedy(t->survey, &remedy);
    // With equal durations, the causes of the loss point to the storage or the pause, although
    // changing those would not help. Some pauses still differ, so the curve need not be flat.
    if (!has_remedy && pause != SURVEY_NONE && context->scenario != NULL &&
        hazard_test(context, rule, &finding)) {
        results_text_format(text, "%s (%s)", finding.message, rule->name);
    } else if (losses_are_flat(t)) {
        describe_main_cause(t, &remedy, text);
    }
    results_text_release(&remedy);
}
