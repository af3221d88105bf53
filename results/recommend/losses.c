// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/losses.h"

#include <math.h>
#include <sqlite3.h>
#include <string.h>

#include "flink/hazards/check.h"
#include "results/run/loss_causes.h"
#include "util/allocate.h"
#include "util/names.h"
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

static uint32_t find_pause_axis(const struct survey *survey)
{
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        const struct survey_axis *axis = &survey->axes[a];
        if (axis->n_values > 1 && axis->key != NULL && strcmp(axis->key, KEY_MIN_PAUSE) == 0) {
            return a;
        }
    }
    return SURVEY_NONE;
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

static void describe_alternative(const struct survey *survey, struct results_text *text)
{
    const char *hint = "To try the event log on HDFS, sweep with --set storage=hdfs.";
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        // The axis would override that.
        hint = util_starts_with(survey->axes[a].path, "storage")
                   ? "On HDFS, every flush is durable."
                   : hint;
    }
    struct results_text stored = {0};
    const int code = survey_read_advice(survey, "alternative", &stored);
    if (code != SQLITE_OK) {
        util_fatal(sqlite3_errstr(code));
    }
    results_shown(text, stored.size > 0 ? results_text_string(&stored) : hint);
    results_text_release(&stored);
}

void losses_describe_flat(const struct tradeoff *t, struct results_text *text)
{
    static const char *const ways_out[MODEL_CAUSE_COUNT] = {
        [MODEL_CAUSE_RUNNING_AT_CRASH] = "Only shorter subtasks can save that.",
        [MODEL_CAUSE_NOT_SNAPSHOTTED] = "Try shorter snapshot pauses.",
        [MODEL_CAUSE_NOT_RECORDED] = "Try other flush intervals and buffer sizes.",
        [MODEL_CAUSE_WORKER_LATE] = "Try a longer recovery timeout.",
        [MODEL_CAUSE_COORDINATOR_UNSUPPORTED] = "For remedies, see `recoup help SOURCE-RESTART`."};
    if (!losses_are_flat(t)) {
        return;
    }
    const struct survey_point *point = find_shortest_pause(t);
    const enum model_cause cause = find_main_cause(point);
    const double percent = 100 * point->causes[cause] / point->all[SURVEY_LOST_WORK].mean;
    // The hardened profile closes its files more often.
    const bool is_in_open_file =
        cause == MODEL_CAUSE_NOT_RECORDED && t->setup.is_durable_at_close && t->setup.is_flink;
    results_text_add(text, find_pause_axis(t->survey) != SURVEY_NONE
                               ? "The snapshot pause hardly changes the lost work"
                               : "The swept values hardly change the lost work");
    if (is_in_open_file) {
        results_text_add(text, " on ");
        results_shown(text, t->setup.storage);
        results_text_format(
            text, ", where only a stage's end is durable: %.0f%% of it was not yet stored. ",
            percent);
        describe_alternative(t->survey, text);
    } else if (results_backlog_matters(&point->backlog)) {
        // The note on the backlog has the way out.
        results_text_format(text, ": %.0f%% of it was %s.", percent, results_loss_phrase(cause));
    } else {
        results_text_format(text, ": %.0f%% of it was %s. %s", percent, results_loss_phrase(cause),
                            ways_out[cause] != NULL ? ways_out[cause]
                                                    : "For remedies, use `recoup advise`.");
    }
}
