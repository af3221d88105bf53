// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "tools/postmortem/postmortem.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "loader/scenario.h"
#include "sim/time_units.h"
#include "tools/postmortem/log_files.h"
#include "tools/postmortem/outcome_print.h"
#include "tools/postmortem/predict.h"
#include "util/json.h"
#include "util/units.h"

#define DAY_MS INT64_C(86400000)
#define PHASES 5u

struct phase {
    const char *name; // as in results of runs; detect and elect cannot be told apart in logs
    const char *until;
    int64_t from_ms, to_ms; // 0: not in the logs
    int64_t predicted_ns;
};

static void find_phases(const struct story_failover *f, const struct model_failover *predicted,
                        struct phase phases[PHASES])
{
    const int64_t ends_ms[PHASES] = {f->leads_ms, f->recovers_ms, f->replayed_ms, f->running_ms,
                                     f->deploys_ms};
    static const char *const names[PHASES][2] = {
        {"leader election", "a new JobManager was the leader"},
        {"start", "the job was loaded"},
        {"replay", "the event log was read"},
        {"TaskManager wait", "the job was RUNNING again"},
        {"redeploy", "the first subtask was deployed"}};
    int64_t from_ms = f->death_ms;

    for (uint32_t i = 0; i < PHASES; i++) {
        phases[i] = (struct phase){names[i][0], names[i][1], from_ms, ends_ms[i], 0};
        from_ms = ends_ms[i] != 0 ? ends_ms[i] : from_ms;
    }
    if (predicted != NULL) {
        const int64_t *ns = predicted->phase_ns;

        phases[0].predicted_ns = ns[MODEL_PHASE_DETECT] + ns[MODEL_PHASE_ELECT];
        phases[1].predicted_ns = ns[MODEL_PHASE_START];
        phases[2].predicted_ns = ns[MODEL_PHASE_REPLAY];
        phases[3].predicted_ns = ns[MODEL_PHASE_WAIT_WORKERS] + ns[MODEL_PHASE_RECONCILE];
        phases[4].predicted_ns = ns[MODEL_PHASE_REDEPLOY];
    }
}

// --- text ----------------------------------------------------------------------------------------

// "on 2026-12-18 ", if that is not the day on which the job started.
static void put_day(struct util_text *page, int64_t ms, int64_t start_ms)
{
    if (ms / DAY_MS != start_ms / DAY_MS) {
        util_text_add(page, "on ");
        outcome_print_date(ms, page);
        util_text_char(page, ' ');
    }
}

static void put_outage(struct util_text *page, const struct story_failover *f,
                       const struct model_failover *predicted)
{
    static const char *const how[] = {
        [STORY_DEATH_HUNG] = "the JobManager was unresponsive",
        [STORY_DEATH_STOPPED] = "the JobManager shut down gracefully",
        [STORY_DEATH_CONNECTION] = "the TaskManagers lost their connection",
        [STORY_DEATH_FATAL] = "the JobManager exited with a fatal error",
        [STORY_DEATH_SILENT] = "the log ends; the crash may be later"};
    struct phase phases[PHASES];
    char duration[UTIL_UNITS_SIZE];
    int64_t end_ms = f->deploys_ms != 0 ? f->deploys_ms : f->running_ms;
    bool awaits_slots = f->works_ms != 0 && f->deploys_ms == 0;

    util_text_format(page, "Failover  %s%s, from ",
                     end_ms != 0 && !awaits_slots && f->how == STORY_DEATH_SILENT ? "at most " : "",
                     end_ms == 0 || awaits_slots
                         ? "not completed"
                         : util_duration(duration, (end_ms - f->death_ms) * NS_PER_MS));
    outcome_print_clock(f->death_ms, page);
    util_text_format(page, " (%s",
                     f->resigned ? "the JobManager lost its leadership" : how[f->how]);
    if (f->how == STORY_DEATH_HUNG) {
        util_text_add(page, " until ");
        outcome_print_clock(f->back_ms, page);
    }
    util_text_add(page, ")\n");
    find_phases(f, predicted, phases);
    for (uint32_t i = 0; i < PHASES; i++) {
        if (phases[i].to_ms == 0) {
            continue;
        }
        util_text_format(
            page, "  %-17s %9s", phases[i].name,
            util_duration(duration, (phases[i].to_ms - phases[i].from_ms) * NS_PER_MS));
        if (predicted != NULL) {
            util_text_format(page, ", predicted %9s",
                             util_duration(duration, phases[i].predicted_ns));
        }
        if (i == 0 && f->other_leads_ms != 0 && f->other_leads_ms < f->leads_ms) {
            util_text_format(
                page,
                "  until the JobManager that loaded the job was the leader\n"
                "%31s(an earlier one led after %s, but did not load it)\n",
                "", util_duration(duration, (f->other_leads_ms - f->death_ms) * NS_PER_MS));
        } else {
            util_text_format(page, "  until %s\n", phases[i].until);
        }
    }
    if (predicted != NULL) {
        util_text_format(page,
                         "Predicted failover of %s, with %" PRIu64 " of %" PRIu64 " "
                         "finished subtasks recovered\n",
                         util_duration(duration, predicted->outage_ns),
                         predicted->finished_recovered,
                         predicted->finished_recovered + predicted->finished_forgotten);
    }
}

// Until the job has finished, a writer that seems recovered may still run again.
static bool knows_writers(const struct story *story, const struct story_failover *f)
{
    return f->end != STORY_NONE && strcmp(story->events[f->end].state, "FINISHED") == 0;
}

static void put_writers(struct util_text *page, const struct story *story,
                        const struct story_failover *f)
{
    if (!knows_writers(story, f)) {
        return;
    }
    if (f->kept_writers == 0) {
        util_text_add(page, "Writers   none was recovered in these logs, so the output of a "
                            "recovery was not tested\n");
    } else {
        util_text_format(
            page,
            "Writers   %" PRIu32 " of %" PRIu32
            " finished writers were recovered; only the rows show if the output is right\n",
            f->kept_writers, f->finished_writers);
    }
}

static void put_kept(struct util_text *page, const struct story *story,
                     const struct judge_verdict *v, const struct story_failover *f)
{
    if (f->finished == 0) {
        util_text_add(page, "Recovered no subtask had finished\n");
        return;
    }
    if (v->recovery_failed) {
        util_text_format(page,
                         "Recovered 0 of %" PRIu32 " finished subtasks; the recovery "
                         "failed%s\n",
                         f->finished, v->failed ? ", and the job FAILED" : "");
        return;
    }
    if (!v->failed && !story_is_settled(f)) {
        util_text_format(page,
                         "Recovered unknown, of %" PRIu32 " finished subtasks: the new "
                         "JobManager failed, or its log\n"
                         "          ends, before the job was RUNNING again\n",
                         f->finished);
        return;
    }
    // Flink does not log which subtasks it reset. That shows only when it schedules them.
    if (f->missing > 0 && f->rerun < f->finished && !v->failed && !v->dropped &&
        (f->end == STORY_NONE || strcmp(story->events[f->end].state, "FINISHED") != 0)) {
        util_text_format(page,
                         "Recovered at most %" PRIu32 " of %" PRIu32 " finished subtasks: "
                         "partitions were missing, and the log\n"
                         "          may end before their producers ran again%s\n",
                         f->finished - f->rerun, f->finished,
                         v->hangs ? "; a hang loses all of them" : "");
        return;
    }
    util_text_format(page, "Recovered %" PRIu32 " of %" PRIu32 " finished subtasks",
                     f->finished - f->rerun, f->finished);
    if (v->dropped && f->rerun > f->taken_back) {
        util_text_format(page, "; partitions were deleted, and %" PRIu32 " had to run again",
                         f->rerun);
    } else {
        if (f->rerun > 0) {
            util_text_format(page, "; %" PRIu32 " %s", f->rerun,
                             v->hangs ? "not recovered" : "had to run again");
        }
        util_text_add(page, v->dropped ? "; then their partitions were deleted" : "");
    }
    util_text_add(page, v->failed ? ", and the job FAILED\n" : "\n");
    put_writers(page, story, f);
}

static void put_outcome(struct util_text *page, const struct judge_verdict *v)
{
    if (v->hangs) {
        util_text_add(page, "Outcome   the job HANGS: no subtask was scheduled after the "
                            "recovery\n");
        util_text_add(page, v->may_be_cut ? "          (unless the log was cut there)\n" : "");
    }
    if (v->may_lose_rows) {
        util_text_add(page, "Outcome   possible WRONG OUTPUT: check the output for missing and "
                            "duplicate rows\n");
    } else if (v->may_duplicate) {
        util_text_add(page, "Outcome   possible WRONG OUTPUT: check the output for duplicate "
                            "rows\n");
    }
}

static void put_cause(struct util_text *page, const struct story *story,
                      const struct judge_cause *cause)
{
    util_text_format(page, "Cause     %s: %s\n", cause->finding.hazard->name, cause->title);
    if (cause->doubt != NULL) {
        util_text_format(page, "          %s\n", cause->doubt);
    }
    outcome_print_quote(outcome_quote_of(story, cause->evidence), page);
}

static void put_missing(struct util_text *page, const struct story *story,
                        const struct story_failover *f, const struct judge_verdict *v)
{
    util_text_add(page, "Unknown   when the HA service detected the failure");
    if (f->how == STORY_DEATH_SILENT) {
        util_text_add(page, "; the exact time of the crash");
    }
    if (!story_has_worker_logs(story)) {
        util_text_add(page, ";\n"
                            "          what the TaskManagers did (add their logs)");
    }
    if (!v->logged.is_known) {
        util_text_add(page, "; the configuration");
    }
    util_text_char(page, '\n');
}

static void put_failover(struct util_text *page, const struct story *story,
                         const struct story_run *run, const struct story_failover *f,
                         const struct model_failover *predicted)
{
    const char *old_id = story->events[f->before].job;
    struct judge_verdict verdict;

    judge(&verdict, story, f);
    util_text_format(page, "\nThe JobManager %s ",
                     f->resigned                     ? "lost its leadership"
                     : f->how == STORY_DEATH_STOPPED ? "shut down"
                     : f->how == STORY_DEATH_FATAL   ? "exited"
                     : f->how == STORY_DEATH_HUNG    ? "hung"
                                                     : "crashed");
    put_day(page, f->death_ms, story->events[run->first].at_ms);
    util_text_add(page, f->how == STORY_DEATH_SILENT ? "after " : "at ");
    outcome_print_clock(f->death_ms, page);
    util_text_add(page, ".\n");
    if (strcmp(old_id, story->events[f->after].job) != 0) {
        util_text_format(page,
                         "Restart   the application started again under a new job ID; "
                         "the old one was\n          %s\n",
                         old_id);
    }
    put_outage(page, f, predicted);
    put_kept(page, story, &verdict, f);
    if (f->begins_late) {
        util_text_add(page, "Note      the old log begins late, after the job started. Subtasks "
                            "that finished before\n          it and were not recovered are not "
                            "counted; add the rotated files\n");
    }
    put_outcome(page, &verdict);
    if (verdict.released) {
        util_text_add(page, "Cause     the job had FINISHED, so Flink had released its "
                            "partitions\n");
    }
    for (uint32_t i = 0; i < verdict.n_causes; i++) {
        put_cause(page, story, &verdict.causes[i]);
    }
    if (verdict.unexplained != NULL) {
        util_text_format(page, "Cause     unknown: %s\n", verdict.unexplained);
    }
    put_missing(page, story, f, &verdict);
    judge_release(&verdict);
}

// --- JSON ----------------------------------------------------------------------------------------

static void json_causes(struct util_json *json, const struct story *story,
                        const struct judge_verdict *v)
{
    util_json_put_array(json, "causes");
    for (uint32_t i = 0; i < v->n_causes; i++) {
        const struct judge_cause *cause = &v->causes[i];
        const struct story_event *e =
            cause->evidence == STORY_NONE ? NULL : &story->events[cause->evidence];

        util_json_object(json);
        util_json_put_string(json, "rule", cause->finding.hazard->name);
        util_json_put_string(json, "what", cause->title);
        util_json_put_bool(json, "certain", cause->doubt == NULL);
        util_json_put_string(json, "file", e == NULL ? NULL : story->processes[e->file].file);
        util_json_put_u64(json, "line", e == NULL ? 0 : e->line);
        util_json_put_object(json, "settings");
        for (uint32_t k = 0; k < cause->finding.fix.n_options; k++) {
            util_json_put_string(json, cause->finding.fix.options[k].key,
                                 cause->finding.fix.options[k].value);
        }
        util_json_end_object(json);
        util_json_end_object(json);
    }
    util_json_end_array(json);
}

static void json_phases(struct util_json *json, const struct phase phases[PHASES], bool predicted)
{
    static const char *const names[PHASES] = {"detect_elect", "start", "replay", "wait_workers",
                                              "redeploy"};

    util_json_object(json);
    for (uint32_t i = 0; i < PHASES; i++) {
        if (predicted) {
            util_json_put_i64(json, names[i], phases[i].predicted_ns / NS_PER_MS);
        } else if (phases[i].to_ms != 0) {
            util_json_put_i64(json, names[i], phases[i].to_ms - phases[i].from_ms);
        }
    }
    util_json_end_object(json);
}

static void json_failover(struct util_json *json, const struct story *story,
                          const struct story_failover *f, const struct model_failover *predicted)
{
    static const char *const hows[] = {[STORY_DEATH_HUNG] = "hung",
                                       [STORY_DEATH_STOPPED] = "stopped",
                                       [STORY_DEATH_CONNECTION] = "connection",
                                       [STORY_DEATH_FATAL] = "silent",
                                       [STORY_DEATH_SILENT] = "silent"};
    struct phase phases[PHASES];
    struct judge_verdict verdict;

    judge(&verdict, story, f);
    find_phases(f, predicted, phases);
    util_json_object(json);
    util_json_put_string(json, "job", story->events[f->after].job);
    util_json_put_string(json, "flink", story->processes[story->events[f->after].process].version);
    util_json_put_i64(json, "died_at_ms", f->death_ms);
    util_json_put_string(json, "seen_by", hows[f->how]);
    util_json_key(json, "phases_ms");
    json_phases(json, phases, false);
    if (predicted != NULL) {
        util_json_key(json, "predicted_ms");
        json_phases(json, phases, true);
        util_json_put_u64(json, "predicted_kept", predicted->finished_recovered);
    }
    util_json_put_u64(json, "finished", f->finished);
    util_json_put_u64(json, "ran_again", f->rerun);
    util_json_put_optional(json, "recovered_writers", knows_writers(story, f), f->kept_writers);
    util_json_put_bool(json, "recovery_failed", verdict.recovery_failed);
    util_json_put_bool(json, "outputs_deleted", verdict.dropped);
    util_json_put_bool(json, "log_begins_late", f->begins_late);
    util_json_put_bool(json, "hangs", verdict.hangs);
    util_json_put_bool(json, "possible_wrong_output",
                       verdict.may_duplicate || verdict.may_lose_rows);
    util_json_put_string(json, "state", f->end == STORY_NONE ? NULL : story->events[f->end].state);
    json_causes(json, story, &verdict);
    util_json_end_object(json);
    judge_release(&verdict);
}

// --- the whole -----------------------------------------------------------------------------------

static const struct model_failover *prediction(const struct model_result *predicted,
                                               uint32_t failover)
{
    return failover < predicted->n_failovers ? &predicted->failovers[failover] : NULL;
}

static void put_run(struct util_text *page, const struct story *story, const struct story_run *run,
                    const struct model_result *predicted)
{
    struct outcome outcome;

    outcome_of_run(&outcome, story, run);
    outcome_print_summary(&outcome, story, run, page);
    if (story->orphan == run->first) {
        util_text_add(page, "Note      The failover cannot be analysed without the old "
                            "JobManager's log.\n");
    }
    outcome_print_causes(&outcome, page);
    for (uint32_t i = run->first_failover; i < run->first_failover + run->n_failovers; i++) {
        put_failover(page, story, run, &story->failovers[i], prediction(predicted, i));
    }
    util_text_add(page, run->n_failovers > 0 && outcome.advice.size > 0 ? "\n" : "");
    outcome_print_remedies(&outcome, page);
    outcome_release(&outcome);
}

// A log of a job shows more than a trace does.
static uint32_t count_used_traces(const struct story *story)
{
    return story->n_runs == 0 ? story->bare.count : 0;
}

static void put_trace(struct util_text *page, const struct bare_trace *bare)
{
    struct outcome outcome;

    outcome_of_trace(&outcome, bare);
    util_text_format(page, "%s: %s.\n",
                     outcome.state != NULL ? "The job FAILED" : "The trace shows a failure",
                     outcome.reason);
    util_text_format(page, "Unknown   %sthe times and the lost work; add the JobManager's log\n",
                     outcome.state != NULL ? "" : "the job's final state, ");
    outcome_print_causes(&outcome, page);
    outcome_print_remedies(&outcome, page);
    outcome_release(&outcome);
}

static void put_startup(struct util_text *page, const struct story *story)
{
    struct outcome outcome;

    if (outcome_of_startup(&outcome, story)) {
        util_text_add(page, "The JobManager FAILED, and no job starts in these logs.\n");
        outcome_print_causes(&outcome, page);
        outcome_print_remedies(&outcome, page);
    } else if (story->bare.count == 0) {
        util_text_add(page, "No job starts in these logs. Add the JobManager logs.\n");
    }
    outcome_release(&outcome);
}

static void put_story(struct util_text *page, const struct story *story,
                      const struct model_result *predicted, bool asked)
{
    for (uint32_t i = 0; i < story->n_runs; i++) {
        util_text_add(page, i > 0 ? "\n" : "");
        put_run(page, story, &story->runs[i], predicted);
    }
    if (story->n_runs == 0) {
        put_startup(page, story);
    }
    for (uint32_t i = 0; i < count_used_traces(story); i++) {
        util_text_add(page, page->size > 0 ? "\n" : "");
        put_trace(page, &story->bare.items[i]);
    }
    if (asked && story->n_failovers == 0) {
        util_text_add(page, "\nPredicted nothing, because these logs show no JobManager "
                            "failover\n");
    } else if (asked && predicted->n_failovers < story->n_failovers) {
        util_text_add(page, "\nPredicted the simulated job ends before the last of these "
                            "failures\n");
    } else if (story->n_together > 1) {
        util_text_format(page,
                         "\nNote      %" PRIu32 " jobs were recovered together. Flink's "
                         "log does not identify the job of\n"
                         "          every line, so some times may belong to another "
                         "job.\n",
                         story->n_together);
    }
}

static void json_traces(struct util_json *json, const struct story *story)
{
    util_json_put_array(json, "traces");
    for (uint32_t i = 0; i < count_used_traces(story); i++) {
        struct outcome outcome;

        outcome_of_trace(&outcome, &story->bare.items[i]);
        util_json_object(json);
        util_json_put_string(json, "state", outcome.state);
        util_json_put_string(json, "reason", outcome.reason);
        outcome_causes_json(&outcome, json);
        outcome_remedies_json(&outcome, json);
        util_json_end_object(json);
        outcome_release(&outcome);
    }
    util_json_end_array(json);
}

static void json_story(struct util_text *page, const struct story *story,
                       const struct model_result *predicted)
{
    struct util_json json;
    struct outcome outcome;

    util_json_begin(&json, page);
    util_json_put_array(&json, "jobs");
    for (uint32_t i = 0; i < story->n_runs; i++) {
        outcome_of_run(&outcome, story, &story->runs[i]);
        outcome_json(&outcome, story, &story->runs[i], &json);
        outcome_release(&outcome);
    }
    util_json_end_array(&json);
    if (story->n_runs == 0) {
        (void)outcome_of_startup(&outcome, story);
        outcome_causes_json(&outcome, &json);
        outcome_remedies_json(&outcome, &json);
        outcome_release(&outcome);
    }
    if (count_used_traces(story) > 0) {
        json_traces(&json, story);
    }
    util_json_put_array(&json, "failovers");
    for (uint32_t i = 0; i < story->n_failovers; i++) {
        json_failover(&json, story, &story->failovers[i], prediction(predicted, i));
    }
    util_json_end_array(&json);
    util_json_end(&json);
}

// A crash of which nothing is told, as the log of the JobManager that died is missing.
static void complain_of_orphan(const struct story *story, struct util_text *errors)
{
    const struct story_event *start = &story->events[story->orphan];
    char text[256];
    struct scenario_message message = {.text = text,
                                       .file = story->processes[start->file].file,
                                       .line = (uint32_t)start->line,
                                       .column = 1};

    (void)snprintf(text, sizeof text,
                   "job %s ran on an earlier JobManager; add that log (%s, or your log collector)",
                   start->job,
                   story->processes[start->process].on_yarn
                       ? "yarn logs omits a lost node; look in its yarn.nodemanager.log-dirs"
                       : "kubectl logs --previous");
    run_print_message(errors, &message, NULL);
}

static void complain_of_traces(const struct story *story, struct util_text *errors)
{
    for (uint32_t i = count_used_traces(story); i < story->bare.count; i++) {
        struct scenario_message message = {
            .file = story->bare.items[i].file,
            .text = "skipped: a stack trace cannot be matched with a job; pass this file alone"};

        if (i == 0 || message.file != story->bare.items[i - 1].file) {
            run_print_message(errors, &message, NULL);
        }
    }
}

enum postmortem postmortem(const char *const *files, uint32_t n_files, const char *scenario,
                           bool json, struct util_text *page, struct util_text *errors)
{
    return postmortem_held(files, n_files, scenario, NULL, json, page, errors);
}

enum postmortem postmortem_held(const char *const *files, uint32_t n_files, const char *scenario,
                                const struct util_held *held, bool json, struct util_text *page,
                                struct util_text *errors)
{
    struct model_result predicted = {.n_failovers = 0};
    struct util_walk found = {0};
    struct story story;
    enum postmortem outcome = POSTMORTEM_TOLD;

    memset(&story, 0, sizeof story);
    for (uint32_t i = 0; i < n_files; i++) {
        if (!log_files_read(&found, &story, files[i], errors)) {
            outcome = POSTMORTEM_INVALID;
        }
    }
    outcome = story.n_logs == 0 ? POSTMORTEM_INVALID : outcome;
    if (outcome == POSTMORTEM_TOLD) {
        story_tell(&story);
    }
    if (outcome == POSTMORTEM_TOLD && scenario != NULL &&
        !predict(&predicted, scenario, held, &story, errors)) {
        outcome = POSTMORTEM_INVALID;
    } else if (outcome == POSTMORTEM_TOLD) {
        if (story.orphan != STORY_NONE) {
            complain_of_orphan(&story, errors);
        }
        complain_of_traces(&story, errors);
        if (json) {
            json_story(page, &story, &predicted);
        } else {
            put_story(page, &story, &predicted, scenario != NULL);
        }
        outcome = story.n_failovers == 0 ? POSTMORTEM_QUIET : outcome;
    }
    model_result_release(&predicted);
    story_release(&story);
    util_walk_release(&found);
    return outcome;
}
