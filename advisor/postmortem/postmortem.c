// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "advisor/postmortem/postmortem.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "advisor/postmortem/judge.h"
#include "advisor/postmortem/predict.h"
#include "flink/hazards/print.h"
#include "scenarios/loader/scenario.h"
#include "sim/time_units.h"
#include "util/json.h"
#include "util/shown.h"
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
                                     f->works_ms};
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

// "13:05:12.345", in the zone of the log.
static void put_clock(struct results_text *page, int64_t ms)
{
    int64_t day_ms = ms % DAY_MS;

    results_text_format(page, "%02" PRId64 ":%02" PRId64 ":%02" PRId64 ".%03" PRId64,
                        day_ms / 3600000, day_ms / 60000 % 60, day_ms / 1000 % 60, day_ms % 1000);
}

// "on 2026-12-18 ", where the deaths were not all on one day.
static void put_day(struct results_text *page, const struct story *story, int64_t ms)
{
    time_t seconds = (time_t)(ms / 1000);
    struct tm day;
    bool differs = false;

    for (uint32_t i = 0; i < story->n_failovers; i++) {
        differs = differs || story->failovers[i].death_ms / DAY_MS != ms / DAY_MS;
    }
    if (differs && gmtime_r(&seconds, &day) != NULL) {
        results_text_format(page, "on %04d-%02d-%02d ", day.tm_year + 1900, day.tm_mon + 1,
                            day.tm_mday);
    }
}

static void put_quote(struct results_text *page, const struct story *story, uint32_t event)
{
    const struct story_event *e = &story->events[event];

    results_text_add(page, "          ");
    results_shown(page, story->processes[e->file].file);
    results_text_format(page, ":%" PRIu64 ": ", e->line);
    results_shown(page, e->text != NULL ? e->text : "");
    results_text_char(page, '\n');
}

static void put_outage(struct results_text *page, const struct story_failover *f,
                       const struct model_failover *predicted)
{
    static const char *const how[] = {
        [STORY_DEATH_HUNG] = "the JobManager was unresponsive",
        [STORY_DEATH_STOPPED] = "the JobManager shut down gracefully",
        [STORY_DEATH_CONNECTION] = "the TaskManagers lost their connection",
        [STORY_DEATH_SILENT] = "the log ends; the crash may be later"};
    struct phase phases[PHASES];
    char duration[RESULTS_UNITS_SIZE];
    int64_t end_ms = f->works_ms != 0 ? f->works_ms : f->running_ms;

    results_text_format(page, "Failover  %s%s, from ",
                        end_ms != 0 && f->how == STORY_DEATH_SILENT ? "at most " : "",
                        end_ms == 0 ? "not completed" : results_duration(duration,
                                                            (end_ms - f->death_ms) * NS_PER_MS));
    put_clock(page, f->death_ms);
    results_text_format(page, " (%s", how[f->how]);
    if (f->how == STORY_DEATH_HUNG) {
        results_text_add(page, " until ");
        put_clock(page, f->back_ms);
    }
    results_text_add(page, ")\n");
    find_phases(f, predicted, phases);
    for (uint32_t i = 0; i < PHASES; i++) {
        if (phases[i].to_ms == 0) {
            continue;
        }
        results_text_format(page, "  %-17s %9s", phases[i].name,
                            results_duration(duration,
                                             (phases[i].to_ms - phases[i].from_ms) * NS_PER_MS));
        if (predicted != NULL) {
            results_text_format(page, ", predicted %9s",
                                results_duration(duration, phases[i].predicted_ns));
        }
        results_text_format(page, "  until %s\n", phases[i].until);
    }
    if (predicted != NULL) {
        results_text_format(page, "Predicted failover of %s, with %" PRIu64 " of %" PRIu64 " "
                                  "finished subtasks recovered\n",
                            results_duration(duration, predicted->outage_ns),
                            predicted->finished_recovered,
                            predicted->finished_recovered + predicted->finished_forgotten);
    }
}

static void put_kept(struct results_text *page, const struct judge_verdict *v,
                     const struct story_failover *f)
{
    if (f->finished == 0) {
        results_text_add(page, "Recovered no subtask had finished\n");
        return;
    }
    if (!v->failed && !story_is_settled(f)) {
        results_text_format(page, "Recovered unknown, of %" PRIu32 " finished subtasks: the new "
                                  "JobManager failed, or its log\n"
                                  "          ends, before the job was RUNNING again\n",
                                  f->finished);
        return;
    }
    results_text_format(page, "Recovered %" PRIu32 " of %" PRIu32 " finished subtasks",
                        f->finished - f->rerun, f->finished);
    if (v->dropped && f->rerun > f->taken_back) {
        results_text_format(page, "; partitions were deleted, and %" PRIu32 " had to run again",
                                  f->rerun);
    } else {
        if (f->rerun > 0) {
            results_text_format(page, "; %" PRIu32 " %s", f->rerun,
                                v->hangs ? "not recovered" : "had to run again");
        }
        results_text_add(page, v->dropped ? "; then their partitions were deleted" : "");
    }
    results_text_add(page, v->failed ? ", and the job FAILED\n" : "\n");
}

static void put_outcome(struct results_text *page, const struct judge_verdict *v)
{
    if (v->hangs) {
        results_text_add(page, "Outcome   the job HANGS: no subtask was scheduled after the "
                               "recovery\n");
        results_text_add(page, v->may_be_cut ? "          (unless the log was cut there)\n" : "");
    }
    if (v->may_duplicate) {
        results_text_add(page, "Outcome   possible WRONG OUTPUT: check the output for duplicate "
                               "rows\n");
    }
}

static void put_cause(struct results_text *page, const struct story *story,
                      const struct judge_cause *cause)
{
    results_text_format(page, "Cause     %s: %s\n", cause->finding.hazard->name,
                        cause->finding.hazard->title);
    if (cause->doubt != NULL) {
        results_text_format(page, "          %s\n", cause->doubt);
    }
    if (cause->evidence != STORY_NONE) {
        put_quote(page, story, cause->evidence);
    }
}

static void put_lines(struct results_text *text, const struct judge_verdict *v)
{
    const struct results_style style = {.width = RESULTS_PAGE_WIDTH_MAX};
    struct results_page page;
    const char *label = "Fix";

    results_page_init(&page, text, &style);
    for (uint32_t i = 0; i < v->n_causes; i++) {
        const struct hazard_finding *finding = &v->causes[i].finding;
        struct results_text remedy = {0};

        for (uint32_t k = 0; k < finding->fix.n_options; k++) {
            const struct hazard_option *option = &finding->fix.options[k];

            results_text_format(text, "%-10s%s: %s  # ", label, option->key, option->value);
            hazard_print_processes(option->processes, text);
            results_text_char(text, '\n');
            label = "";
        }
        results_text_add(&remedy, finding->fix.cost);
        if (finding->fix.n_options == 0) {
            hazard_print_remedy(finding, &remedy);
        } else if (!v->configured) {
            results_text_add(&remedy, " These values assume Flink's default configuration.");
        } else if (finding->hazard == hazard_find("RECOVERY-OFF")) {
            results_text_format(&remedy, " %s", finding->message);
        }
        results_page_paragraph(&page, label, 10, RESULTS_PLAIN, &remedy);
        label = "";
    }
}

static void put_missing(struct results_text *page, const struct story *story,
                        const struct story_failover *f, const struct judge_verdict *v)
{
    results_text_add(page, "Unknown   when the HA service detected the failure");
    if (f->how == STORY_DEATH_SILENT) {
        results_text_add(page, "; the exact time of the crash");
    }
    if (!story_has_worker_logs(story)) {
        results_text_add(page, ";\n"
                               "          what the TaskManagers did (add their logs)");
    }
    if (!v->configured) {
        results_text_add(page, "; the configuration");
    }
    results_text_char(page, '\n');
}

static void put_failover(struct results_text *page, const struct story *story,
                         const struct story_failover *f, const struct model_failover *predicted)
{
    const struct story_event *after = &story->events[f->after];
    struct judge_verdict verdict;

    judge(&verdict, story, f);
    results_text_format(page, "Job %s: its JobManager %s ", after->job,
                        f->how == STORY_DEATH_STOPPED ? "shut down"
                        : f->how == STORY_DEATH_HUNG  ? "hung"
                                                      : "crashed");
    put_day(page, story, f->death_ms);
    results_text_add(page, f->how == STORY_DEATH_SILENT ? "after " : "at ");
    put_clock(page, f->death_ms);
    results_text_format(page, "%s%s\n",
                        story->processes[after->process].version[0] != '\0' ? ", Flink " : "",
                        story->processes[after->process].version);
    put_outage(page, f, predicted);
    put_kept(page, &verdict, f);
    if (f->begins_late) {
        results_text_add(page, "Note      the old log begins late, after the job started. Subtasks "
                               "that finished before\n          it and were not recovered are not "
                               "counted; add the rotated files\n");
    }
    put_outcome(page, &verdict);
    for (uint32_t i = 0; i < verdict.n_causes; i++) {
        put_cause(page, story, &verdict.causes[i]);
    }
    put_lines(page, &verdict);
    put_missing(page, story, f, &verdict);
    judge_release(&verdict);
}

// --- JSON ----------------------------------------------------------------------------------------

static void json_causes(struct results_json *json, const struct story *story,
                        const struct judge_verdict *v)
{
    results_json_key(json, "causes");
    results_json_array(json);
    for (uint32_t i = 0; i < v->n_causes; i++) {
        const struct judge_cause *cause = &v->causes[i];
        const struct story_event *e =
            cause->evidence == STORY_NONE ? NULL : &story->events[cause->evidence];

        results_json_object(json);
        results_json_put_string(json, "rule", cause->finding.hazard->name);
        results_json_put_string(json, "what", cause->finding.hazard->title);
        results_json_put_bool(json, "certain", cause->doubt == NULL);
        results_json_put_string(json, "file",
                                e == NULL ? NULL : story->processes[e->file].file);
        results_json_put_u64(json, "line", e == NULL ? 0 : e->line);
        results_json_key(json, "settings");
        results_json_object(json);
        for (uint32_t k = 0; k < cause->finding.fix.n_options; k++) {
            results_json_put_string(json, cause->finding.fix.options[k].key,
                                    cause->finding.fix.options[k].value);
        }
        results_json_end_object(json);
        results_json_end_object(json);
    }
    results_json_end_array(json);
}

static void json_phases(struct results_json *json, const struct phase phases[PHASES],
                        bool predicted)
{
    static const char *const names[PHASES] = {"detect_elect", "start", "replay", "wait_workers",
                                              "redeploy"};

    results_json_object(json);
    for (uint32_t i = 0; i < PHASES; i++) {
        if (predicted) {
            results_json_put_i64(json, names[i], phases[i].predicted_ns / NS_PER_MS);
        } else if (phases[i].to_ms != 0) {
            results_json_put_i64(json, names[i], phases[i].to_ms - phases[i].from_ms);
        }
    }
    results_json_end_object(json);
}

static void json_failover(struct results_json *json, const struct story *story,
                          const struct story_failover *f, const struct model_failover *predicted)
{
    static const char *const hows[] = {[STORY_DEATH_HUNG] = "hung",
                                       [STORY_DEATH_STOPPED] = "stopped",
                                       [STORY_DEATH_CONNECTION] = "connection",
                                       [STORY_DEATH_SILENT] = "silent"};
    struct phase phases[PHASES];
    struct judge_verdict verdict;

    judge(&verdict, story, f);
    find_phases(f, predicted, phases);
    results_json_object(json);
    results_json_put_string(json, "job", story->events[f->after].job);
    results_json_put_string(json, "flink",
                            story->processes[story->events[f->after].process].version);
    results_json_put_i64(json, "died_at_ms", f->death_ms);
    results_json_put_string(json, "seen_by", hows[f->how]);
    results_json_key(json, "phases_ms");
    json_phases(json, phases, false);
    if (predicted != NULL) {
        results_json_key(json, "predicted_ms");
        json_phases(json, phases, true);
        results_json_put_u64(json, "predicted_kept", predicted->finished_recovered);
    }
    results_json_put_u64(json, "finished", f->finished);
    results_json_put_u64(json, "ran_again", f->rerun);
    results_json_put_bool(json, "outputs_deleted", verdict.dropped);
    results_json_put_bool(json, "log_begins_late", f->begins_late);
    results_json_put_bool(json, "hangs", verdict.hangs);
    results_json_put_bool(json, "possible_wrong_output", verdict.may_duplicate);
    results_json_put_string(json, "state",
                            f->end == STORY_NONE ? NULL : story->events[f->end].state);
    json_causes(json, story, &verdict);
    results_json_end_object(json);
    judge_release(&verdict);
}

// --- the whole -----------------------------------------------------------------------------------

static void put_story(struct results_text *page, const struct story *story,
                      const struct model_result *predicted, bool asked, bool json)
{
    struct results_json out;

    results_json_init(&out, page);
    if (json) {
        results_json_object(&out);
        results_json_key(&out, "failovers");
        results_json_array(&out);
    }
    for (uint32_t i = 0; i < story->n_failovers; i++) {
        const struct model_failover *p =
            i < predicted->n_failovers ? &predicted->failovers[i] : NULL;

        if (json) {
            json_failover(&out, story, &story->failovers[i], p);
        } else {
            results_text_add(page, i > 0 ? "\n" : "");
            put_failover(page, story, &story->failovers[i], p);
        }
    }
    if (json) {
        results_json_end_array(&out);
        results_json_end_object(&out);
        results_text_char(page, '\n');
    } else if (story->n_failovers == 0) {
        results_text_add(page, story->n_jobs == 0
                                   ? "No job starts in these logs. Add the JobManager logs.\n"
                               : story->orphan != STORY_NONE
                                   ? "The failover cannot be analysed without the old JobManager's "
                                     "log.\n"
                                   : "These logs show no failover. Specify the logs of both the "
                                     "old and the new JobManager.\n");
    } else if (asked && predicted->n_failovers < story->n_failovers) {
        results_text_add(page, "Predicted the simulated job ends before the last of these "
                               "failures\n");
    } else if (story->n_together > 1) {
        results_text_format(page, "\nNote      %" PRIu32 " jobs were recovered together. Flink's "
                                  "log does not identify the job of\n"
                                  "          every line, so some times may belong to another "
                                  "job.\n",
                            story->n_together);
    }
}

// A crash of which nothing is told, as the log of the JobManager that died is missing.
static void complain_of_orphan(const struct story *story, struct results_text *errors)
{
    const struct story_event *start = &story->events[story->orphan];
    char text[192];
    struct scenario_message message = {.text = text,
                                       .file = story->processes[start->file].file,
                                       .line = (uint32_t)start->line,
                                       .column = 1};

    (void)snprintf(text, sizeof text,
                   "job %s ran on an earlier JobManager; add that log (kubectl logs --previous, or "
                   "your log collector)",
                   start->job);
    results_message(errors, &message, NULL);
}

enum results_postmortem results_postmortem(const char *const *files, uint32_t n_files,
                                           const char *scenario, bool json,
                                           struct results_text *page, struct results_text *errors)
{
    struct model_result predicted = {.n_failovers = 0};
    struct story story;
    enum results_postmortem outcome = RESULTS_POSTMORTEM_TOLD;

    memset(&story, 0, sizeof story);
    for (uint32_t i = 0; i < n_files; i++) {
        if (!story_read(&story, files[i], errors)) {
            outcome = RESULTS_POSTMORTEM_INVALID;
        }
    }
    outcome = story.n_logs == 0 ? RESULTS_POSTMORTEM_INVALID : outcome;
    if (story.failed || (outcome == RESULTS_POSTMORTEM_TOLD && !story_tell(&story))) {
        outcome = RESULTS_POSTMORTEM_NO_MEMORY;
    } else if (outcome == RESULTS_POSTMORTEM_TOLD && scenario != NULL &&
               !predict(&predicted, scenario, &story, errors)) {
        outcome = RESULTS_POSTMORTEM_INVALID;
    } else if (outcome == RESULTS_POSTMORTEM_TOLD) {
        if (story.orphan != STORY_NONE) {
            complain_of_orphan(&story, errors);
        }
        put_story(page, &story, &predicted, scenario != NULL, json);
        outcome = story.n_failovers == 0 ? RESULTS_POSTMORTEM_QUIET : outcome;
    }
    model_result_release(&predicted);
    story_release(&story);
    return outcome;
}
