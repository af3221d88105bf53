// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/postmortem/outcome.h"

#include <string.h>

#include "hazards/check.h"
#include "hazards/print.h"
#include "sim/assert.h"
#include "tools/postmortem/failure_kinds.h"
#include "tools/postmortem/report_race.h"
#include "tools/postmortem/speculation.h"
#include "util/names.h"

#define REPORT_MS 120000 // a platform reports the end of a TaskManager within this of its failures
#define SILENCE_MS 10000 // a shorter silence hardly changes the lost work
#define SLACK_MS 2000    // between the lines of one moment

struct inquiry {
    struct outcome *outcome;
    const struct story *story;
    const struct story_run *run;
    const struct story_event *start; // under the last JobManager
    struct hazard_report remedied;   // every known issue whose remedy is given
    bool failover_lost_partitions;
    bool shows_pause; // the JobManager's pause is among the causes
    uint32_t shown_exits[LOG_STORAGES]; // how many of each kind are among the causes
};

static bool is_state(const struct outcome *outcome, const char *state)
{
    return strcmp(outcome->state, state) == 0;
}

struct outcome_quote outcome_quote_of(const struct story *story, uint32_t event)
{
    if (event == STORY_NONE) {
        return (struct outcome_quote){NULL, 0, NULL};
    }
    const struct story_event *e = &story->events[event];
    bool has_exception = e->trace != NULL && e->trace->kind != LOG_FAILURE_UNKNOWN;

    return (struct outcome_quote){story->processes[e->file].file,
                                  has_exception ? e->trace->line : e->line,
                                  has_exception                   ? e->trace->exception
                                  : e->sign == SIGN_SUBTASK_STATE ? "switched to FAILED"
                                                                  : e->text};
}

static struct outcome_cause *add_cause(struct outcome *outcome, const char *kind, const char *title,
                                       struct outcome_quote quote)
{
    SIM_ASSERT(outcome->n_causes < OUTCOME_CAUSES_MAX);
    struct outcome_cause *cause = &outcome->causes[outcome->n_causes++];

    *cause = (struct outcome_cause){.kind = kind, .title = title, .quotes = {quote}};
    return cause;
}

static void advise(struct outcome *outcome, const char *sentences)
{
    if (sentences != NULL && strstr(util_text_string(&outcome->advice), sentences) == NULL) {
        util_text_format(&outcome->advice, "%s\n", sentences);
    }
}

// --- remedies for known issues -------------------------------------------------------------------

// The restart strategy that ended the job, as Flink logged it; NULL if there is none.
static const char *strategy_of(const struct story *story, const struct story_run *run)
{
    const struct log_trace *trace =
        run->failing != STORY_NONE ? story->events[run->failing].trace : NULL;

    return trace != NULL && trace->strategy[0] != '\0' ? trace->strategy : NULL;
}

// Whether the cluster has a sufficient restart strategy, which the job replaced by its own.
static bool overrides_strategy(struct inquiry *q)
{
    const struct hazard *rule = hazard_find("NO-RESTART");
    struct logged_config cluster;

    logged_config_read(&cluster, &q->story->processes[q->start->process], NULL);
    bool overrides = hazard_lookup(&cluster.context, CONFIG_MASTER, KEY_RESTART).is_set &&
                     !hazard_applies(&cluster.context, rule) &&
                     hazard_applies(&q->outcome->logged.context, rule);
    logged_config_release(&cluster);
    return overrides;
}

// The catalogue's general remedy would be wrong for these issues. NULL for the others.
static const char *special_remedy(struct inquiry *q, const struct hazard *hazard)
{
    if (hazard == hazard_find("HEAP")) { // its options need a scenario
        return hazard->remedy;
    }
    if (hazard == hazard_find("NO-RESTART") && overrides_strategy(q)) {
        return "The job replaces the cluster's restart strategy, which allows enough restarts. "
               "Remove the strategy from the job's code or submission.";
    }
    return NULL;
}

static void add_remedy(struct inquiry *q, const struct hazard *hazard, int64_t job_ns)
{
    struct outcome *outcome = q->outcome;
    struct hazard_context context = outcome->logged.context;
    struct hazard_finding finding;

    if (hazard_report_find(&q->remedied, hazard) != NULL) {
        return;
    }
    context.applied = &outcome->plan;
    judge_remedy(&context, hazard, job_ns, &finding);
    hazard_report_add(&q->remedied, &finding);
    const char *special = special_remedy(q, hazard);
    if (special == NULL && finding.fix.n_options > 0) {
        hazard_report_add(&outcome->plan, &finding);
    } else {
        util_text_format(&outcome->advice, "%s: %s", hazard->name, special != NULL ? special : "");
        if (special == NULL) {
            hazard_print_remedy(&finding, &outcome->advice);
        }
        util_text_char(&outcome->advice, '\n');
    }
    if (hazard == hazard_find("NO-HA") || hazard == hazard_find("RECOVERY-OFF")) {
        advise(outcome, "To keep finished work safely, a job needs high availability, job recovery "
                        "and further options. `recoup advise` lists them.");
    }
}

static void add_issue(struct inquiry *q, const char *name, struct outcome_quote quote)
{
    const struct hazard *hazard = hazard_find(name);

    add_cause(q->outcome, "known-issue", hazard->title, quote)->hazard = hazard;
    add_remedy(q, hazard, 0);
}

static void take_failovers(struct inquiry *q)
{
    for (uint32_t i = 0; i < q->run->n_failovers; i++) {
        const struct story_failover *f = &q->story->failovers[q->run->first_failover + i];
        struct judge_verdict verdict;

        judge(&verdict, q->story, f);
        for (uint32_t k = 0; k < verdict.n_causes; k++) {
            const struct hazard *hazard = verdict.causes[k].finding.hazard;

            if (verdict.causes[k].remedy != NULL) {
                advise(q->outcome, verdict.causes[k].remedy);
            } else if (!verdict.may_lose_rows || hazard != hazard_find("SNAPSHOT-PAUSE")) {
                // Recovering more subtasks would only lose more rows.
                add_remedy(q, hazard, verdict.causes[k].job_ns);
            }
            q->failover_lost_partitions = q->failover_lost_partitions || verdict.dropped ||
                                          hazard == hazard_find("WORKER-TIMER");
        }
        if (q->outcome->wrong_output == NULL && (verdict.may_lose_rows || verdict.may_duplicate)) {
            q->outcome->wrong_output = verdict.causes[0].finding.hazard;
        }
        q->outcome->hangs = verdict.hangs;
        q->outcome->is_at_least = q->outcome->is_at_least || f->how == STORY_DEATH_SILENT;
        judge_release(&verdict);
    }
}

// --- failures ------------------------------------------------------------------------------------

static enum log_failure kind_at(const struct story *story, uint32_t event)
{
    const struct log_trace *trace = event != STORY_NONE ? story->events[event].trace : NULL;

    return trace != NULL ? trace->kind : LOG_FAILURE_UNKNOWN;
}

// Whether a failure is about the TaskManager of a line "Worker NAME is terminated".
static bool names_worker(const struct story_event *failure, const struct story_event *report)
{
    const char *name = report->text + strlen("Worker ");
    size_t size = strcspn(name, " ("); // YARN adds the host in parentheses
    const char *texts[] = {failure->text, failure->trace->exception};

    for (size_t i = 0; i < 2; i++) {
        for (const char *at = texts[i]; at != NULL && *at != '\0' && size > 0; at++) {
            if (strncmp(at, name, size) == 0 && (at[size] < '0' || at[size] > '9')) {
                return true;
            }
        }
    }
    return false;
}

// The line that shows why a TaskManager was lost: its platform's report or its own fatal error.
static uint32_t find_worker_end(const struct story *story, uint32_t failure)
{
    const struct story_event *lost = &story->events[failure];
    uint32_t found = STORY_NONE;

    for (uint32_t k = 0; k < story->n_incidents; k++) {
        uint32_t i = story->incidents[k];
        const struct story_event *e = &story->events[i];
        int64_t ms = lost->at_ms - e->at_ms;

        if (ms > REPORT_MS || ms < -REPORT_MS) {
            continue;
        }
        if (e->sign == SIGN_FATAL && story->processes[e->process].is_worker && ms >= -SLACK_MS) {
            return i;
        }
        found = e->sign == SIGN_WORKER_ENDED && names_worker(lost, e) ? i : found;
    }
    return found;
}

static const char *exception_remedy(const struct inquiry *q, bool is_fatal)
{
    const struct story_failures *same = &q->run->failures[LOG_FAILURE_EXCEPTION];
    const char *strategy = strategy_of(q->story, q->run);

    if (is_fatal && same->count > 1 && !same->differ) {
        return "Fix the cause of the exception. It recurred after a restart, so more restarts are "
               "unlikely to help.";
    }
    if (is_fatal && strategy != NULL && strncmp(strategy, "NoRestart", strlen("NoRestart")) == 0) {
        return "Fix the cause of the exception. The job had no restart strategy; one helps only if "
               "the error is temporary (recoup help NO-RESTART).";
    }
    return is_fatal ? "Fix the cause of the exception." : NULL;
}

static const char *startup_remedy(const struct story_event *fatal)
{
    if (fatal->trace != NULL &&
        strstr(fatal->trace->exception, "UnsupportedFileSystemSchemeException") != NULL) {
        return "Flink has no file system for a configured path. Check the scheme of "
               "high-availability.storageDir and of the other paths. If it is right, install the "
               "file system's plugin, or set HADOOP_CLASSPATH for HDFS.";
    }
    return "Fix the cause of the exception.";
}

// Whether the JobManager notices a failure of this kind only some time after it began.
static bool is_out_of_contact(enum log_failure kind)
{
    return kind == LOG_FAILURE_WORKER_LOST || kind == LOG_FAILURE_NO_ANSWER ||
           kind == LOG_FAILURE_SUBTASK_GONE;
}

static uint32_t count_worker_losses(const struct story_run *run)
{
    uint32_t count = 0;

    for (enum log_failure kind = 0; kind < LOG_FAILURES; kind++) {
        count += log_failure_loses_worker(kind) ? run->failures[kind].count : 0;
    }
    return count;
}

// Adds the cause that the trace of an event shows.
static void add_failure(struct inquiry *q, uint32_t event, bool is_fatal)
{
    const struct story *story = q->story;
    const struct story_event *e = &story->events[event];
    enum log_failure kind = kind_at(story, event);
    enum log_failure shown = kind;
    uint32_t report = is_out_of_contact(kind) ? find_worker_end(story, event) : STORY_NONE;
    struct outcome_quote reported = outcome_quote_of(story, report);

    if (report != STORY_NONE) {
        enum log_failure end = kind_at(story, report); // the quote may be cut

        end = end != LOG_FAILURE_UNKNOWN ? end : log_failure_of(reported.text);
        shown = end > LOG_FAILURE_RECOVERY ? end : kind;
    }
    bool is_subtask = e->sign == SIGN_SUBTASK_STATE;
    bool is_publishing = e->trace != NULL && e->trace->is_of_publication;
    // A job's own trace seldom shows where the exception arose.
    bool is_placed = e->sign != SIGN_JOB_STATE || shown != kind || is_publishing ||
                     (e->trace != NULL && e->trace->names_jobmanager_memory);
    struct failure_kind about = failure_kind_of(shown, !is_subtask && shown == kind && is_placed);
    if (!is_placed && strcmp(failure_kind_of(kind, true).title, about.title) != 0) {
        about.title =
            kind == LOG_FAILURE_EXCEPTION ? "an exception occurred" : "a process ran out of memory";
        about.remedy = kind == LOG_FAILURE_EXCEPTION
                           ? NULL
                           : "Find the process that logged the error, and raise its memory.";
    }
    bool is_imposed = kind == LOG_FAILURE_EXCEPTION && e->trace != NULL &&
                      e->trace->is_of_jobmanager && e->trace->frame[0] == '\0' &&
                      (is_subtask || (!is_placed && e->trace->strategy[0] != '\0'));
    if (is_imposed) {
        about.name = "jobmanager-exception";
        about.title = "the JobManager created an exception";
        about.remedy = "The job's code did not throw it. Read the logs of the JobManager and the "
                       "TaskManagers before that time.";
    }
    struct outcome_cause *cause =
        add_cause(q->outcome, about.name, about.title, outcome_quote_of(story, event));
    cause->quotes[1] = reported;
    cause->count = q->run != NULL && e->sign != SIGN_FATAL ? q->run->failures[kind].count : 0;
    cause->subtask = is_subtask ? e : NULL;
    cause->frame = e->trace != NULL && e->trace->frame[0] != '\0' ? e->trace->frame : NULL;
    bool follows_loss =
        kind == LOG_FAILURE_PARTITION_LOST && q->run != NULL && count_worker_losses(q->run) > 0;
    if (kind == LOG_FAILURE_EXCEPTION && shown == kind && !is_imposed) {
        bool is_of_job = q->run != NULL && e->sign != SIGN_FATAL;

        advise(q->outcome, is_of_job ? exception_remedy(q, is_fatal) : startup_remedy(e));
    } else if (!follows_loss && (is_fatal || kind != LOG_FAILURE_UNKNOWN)) {
        advise(q->outcome, about.remedy);
    }
    if (is_publishing) {
        advise(q->outcome, "The JobManager was publishing the output, so a part of it may be "
                           "visible. Check the output before you resubmit the job.");
    }
    if (kind == LOG_FAILURE_SOURCE_EVENT) {
        add_issue(q, "SPECULATION-SOURCE", outcome_quote_of(story, STORY_NONE));
    }
    // Without the old JobManager's log, there is no failover whose verdict would name the race.
    if (kind == LOG_FAILURE_RECOVERY && q->run != NULL && race_failed_recovery(story, event) &&
        race_is_possible(&q->outcome->logged)) {
        add_issue(q, "REPORT-RACE", outcome_quote_of(story, STORY_NONE));
    }
}

// The line that shows the JobManager continuing after a pause just as these failures were logged.
// It then times out healthy TaskManagers. STORY_NONE: there is none.
static uint32_t find_pause(const struct story *story, const struct story_failures *same)
{
    for (uint32_t k = 0; k < story->n_incidents; k++) {
        const struct story_event *e = &story->events[story->incidents[k]];

        if (e->sign == SIGN_PING_MISSED && e->process == story->events[same->last].process &&
            story->events[same->first].at_ms >= e->at_ms - SLACK_MS &&
            story->events[same->last].at_ms <= e->at_ms + SLACK_MS) {
            return story->incidents[k];
        }
    }
    return STORY_NONE;
}

// Adds the cause of failures that the job survived.
static void add_survived(struct inquiry *q, const struct story_failures *same)
{
    uint32_t pause = find_pause(q->story, same);

    if (pause == STORY_NONE) {
        add_failure(q, same->last, false);
    } else if (!q->shows_pause) {
        q->shows_pause = true;
        (void)add_cause(q->outcome, "jobmanager-paused",
                        "subtasks failed because the JobManager was paused or cut off",
                        outcome_quote_of(q->story, pause));
        add_remedy(q, hazard_find("TIMEOUTS"), 0);
    }
}

static bool is_explained_by_failover(const struct inquiry *q, enum log_failure kind)
{
    return (kind == LOG_FAILURE_RECOVERY && q->run->n_failovers > 0) ||
           (kind == LOG_FAILURE_PARTITION_LOST && q->failover_lost_partitions);
}

// Adds the restart strategy as a cause if it ended a job that a restart would have saved.
static void judge_strategy(struct inquiry *q, enum log_failure kind)
{
    const struct story_event *failing = &q->story->events[q->run->failing];

    if (failing->trace == NULL || failing->trace->strategy[0] == '\0') {
        return;
    }
    struct outcome_quote quote = {q->story->processes[failing->file].file, failing->line,
                                  failing->trace->strategy};
    bool has_none = strncmp(quote.text, "NoRestart", strlen("NoRestart")) == 0;
    const char *title =
        has_none ? "the job has no restart strategy" : "the job reached its restart limit";

    if (!failure_kind_of(kind, false).is_transient) {
        if (!has_none) {
            (void)add_cause(q->outcome, "restart-limit", title, quote);
        }
    } else if (!has_none || hazard_report_find(&q->remedied, hazard_find("NO-RESTART")) == NULL) {
        add_issue(q, "NO-RESTART", quote);
        q->outcome->causes[q->outcome->n_causes - 1].title = title;
        q->outcome->causes[q->outcome->n_causes - 1].kind =
            has_none ? "no-restart-strategy" : "restart-limit";
    }
}

// Names the blocked nodes as the cause, and returns true, if the logs show that no block ended.
static bool judge_blocked_nodes(struct inquiry *q)
{
    const struct speculation_block block = speculation_find_block(q->story, q->run);

    if (block.blocked == STORY_NONE) {
        return false;
    }
    add_issue(q, "SPECULATION-HANG", outcome_quote_of(q->story, block.discarded));
    q->outcome->causes[q->outcome->n_causes - 1].quotes[1] =
        outcome_quote_of(q->story, block.blocked);
    return true;
}

// Returns the kind of the failure that ended the job.
static enum log_failure judge_job_failure(struct inquiry *q)
{
    const struct story_run *run = q->run;
    enum log_failure kind = kind_at(q->story, run->failing);
    // The job's trace repeats that of the subtask, whose line also says where it failed.
    bool has_culprit = run->culprit != STORY_NONE &&
                       (kind == LOG_FAILURE_UNKNOWN || kind == kind_at(q->story, run->culprit));
    uint32_t event = has_culprit ? run->culprit : run->failing;

    kind = kind_at(q->story, event);
    if (is_explained_by_failover(q, kind)) {
        q->outcome->reason = kind == LOG_FAILURE_RECOVERY
                                 ? failure_kind_of(kind, false).title
                                 : "result partitions were deleted after a JobManager failover";
    } else if (kind == LOG_FAILURE_NO_SLOTS && judge_blocked_nodes(q)) {
        q->outcome->reason = "it got no slots, because its nodes stayed blocked as slow";
    } else {
        add_failure(q, event, true);
        q->outcome->reason = q->outcome->causes[0].title;
    }
    judge_strategy(q, kind);
    return kind;
}

static void judge_stalls(struct inquiry *q)
{
    const struct story_stalls *stalls = &q->run->stalls;
    struct outcome *outcome = q->outcome;

    add_issue(q, "SILENT-HOST", outcome_quote_of(q->story, stalls->heartbeat));
    struct outcome_cause *cause = &outcome->causes[outcome->n_causes - 1];
    cause->stalls = stalls;
    cause->quotes[1] = outcome_quote_of(q->story, stalls->reader);
    if (outcome->reason == NULL && !outcome->is_open) {
        outcome->reason = "it stalled while readers waited for a host that had vanished";
    }
    advise(outcome, "Readers on open connections wait until TCP gives up. Only a lower "
                    "net.ipv4.tcp_retries2 on the TaskManagers' hosts or pods shortens that.");
}

// --- the end of a JobManager ---------------------------------------------------------------------

// Whether another JobManager started a job after this event.
static bool is_repaired(const struct story *story, const struct story_event *fatal)
{
    for (uint32_t i = 0; i < story->n_runs; i++) {
        const struct story_event *start = &story->events[story->runs[i].last];

        if (start->process != fatal->process && start->at_ms > fatal->at_ms) {
            return true;
        }
    }
    return false;
}

// Adds the fatal error with which the last of `count` JobManagers exited. 0: it is another run's.
static void add_exit(struct inquiry *q, uint32_t event, uint32_t count)
{
    static const char *const titles[LOG_STORAGES] = {
        [LOG_STORAGE_RESULT_UNWRITTEN] = "a JobManager exited, unable to write a job's result",
        [LOG_STORAGE_RESULT_DAMAGED] = "an empty or incomplete result file stops every JobManager",
        [LOG_STORAGE_UNAVAILABLE] = "a JobManager exited, unable to use its storage"};
    enum log_storage storage = log_storage_of(q->story->events[event].trace);
    struct outcome *outcome = q->outcome;
    struct outcome_cause *cause = &outcome->causes[outcome->n_causes];

    if (storage == LOG_STORAGE_RESULT_DAMAGED && !is_repaired(q->story, &q->story->events[event])) {
        advise(outcome, "Delete the empty or incomplete JOBID_DIRTY.json in "
                        "job-result-store.storage-path (by default "
                        "STORAGE-DIR/job-result-store/CLUSTER-ID). That job then runs again.");
    }
    if (storage == LOG_STORAGE_UNRELATED) {
        add_failure(q, event, true);
    } else {
        add_issue(q, "STORAGE-DOWN", outcome_quote_of(q->story, event));
        cause->kind = failure_kind_of(kind_at(q->story, event), true).name;
        cause->title = titles[storage];
    }
    cause->count = count > 1 ? count : 0;
    q->shown_exits[storage] += count;
}

// Adds the exits that are not yet among the causes.
static void add_exits(struct inquiry *q, const struct story_exits *exits)
{
    for (enum log_storage kind = 0; kind < LOG_STORAGES; kind++) {
        if (exits[kind].count > q->shown_exits[kind]) {
            add_exit(q, exits[kind].last, exits[kind].count - q->shown_exits[kind]);
        }
    }
}

// A job that has ended must not look healthy if its cluster then failed.
static void judge_exits(struct inquiry *q)
{
    const struct story_run *run = q->run;

    add_exits(q, run->exits);
    for (enum log_storage kind = 0; kind < LOG_STORAGES; kind++) {
        if (q->outcome->reason == NULL && run->has_ended && run->exits[kind].count > 0 &&
            q->story->events[run->exits[kind].last].at_ms >= run->end_ms) {
            q->outcome->reason = "a JobManager then exited with a fatal error";
        }
    }
    if (run->unsaved != STORY_NONE) {
        if (q->outcome->reason == NULL && run->has_ended &&
            q->story->events[run->unsaved].at_ms < q->start->at_ms) {
            q->outcome->reason = "it had already ended, and ran again as its result was not saved";
        }
        advise(q->outcome, "The job's result was not saved, so the next JobManager can run the job "
                           "again. Check the output for duplicate rows.");
    }
}

// The first incident of this sign that the job's last JobManager logged after the job's start.
static uint32_t find_own(const struct inquiry *q, enum sign sign)
{
    const struct story *story = q->story;

    for (uint32_t k = 0; k < story->n_incidents; k++) {
        uint32_t i = story->incidents[k];
        const struct story_event *e = &story->events[i];

        if (i >= q->run->last && e->process == q->start->process && e->sign == sign &&
            e->at_ms <= q->run->end_ms + SLACK_MS) {
            return i;
        }
    }
    return STORY_NONE;
}

// The line in which a TaskManager misses the JobManager after the end of its log.
static uint32_t find_witness(const struct inquiry *q)
{
    const struct story *story = q->story;

    for (uint32_t k = 0; k < story->n_incidents; k++) {
        uint32_t i = story->incidents[k];
        const struct story_event *e = &story->events[i];
        bool misses = e->sign == SIGN_LEADER_MISSED || e->sign == SIGN_LEADER_LOST ||
                      (e->sign == SIGN_CONNECTION_LOST && e->at_ms <= q->run->end_ms + REPORT_MS);

        if (misses && !story->processes[e->process].leads &&
            story->processes[e->process].first_ms < q->run->end_ms &&
            e->at_ms > q->run->end_ms - SLACK_MS) {
            return i;
        }
    }
    return STORY_NONE;
}

static void judge_suspension(struct inquiry *q)
{
    struct outcome *outcome = q->outcome;
    const char *doubt = NULL;
    uint32_t evidence =
        judge_zookeeper_break(q->story, q->run->last, q->run->end_ms, &outcome->logged, &doubt);

    (void)add_cause(outcome, "suspended", "the JobManager lost its leadership or shut down",
                    outcome_quote_of(q->story, q->run->end));
    if (evidence != STORY_NONE) {
        add_issue(q, "ZOOKEEPER-BREAK", outcome_quote_of(q->story, evidence));
        outcome->causes[outcome->n_causes - 1].doubt = doubt;
    }
}

// Whether YARN has probably started no further JobManager. Its cap is assumed to be the default.
static bool has_used_all_attempts(struct inquiry *q)
{
    struct hazard_yarn_limit limit =
        hazard_yarn_limit(&(struct hazard_check){.context = &q->outcome->logged.context});
    int64_t failures = 1 + (int64_t)q->run->n_failed_successors;

    for (uint32_t i = 0; i < q->run->n_failovers; i++) {
        int64_t age_ms = q->run->end_ms - q->story->failovers[q->run->first_failover + i].death_ms;

        failures += age_ms <= limit.interval_ns / NS_PER_MS ? 1 : 0;
    }
    return failures >= limit.requested || failures >= limit.cap;
}

// Only YARN knows how the application ended.
static void judge_attempts(struct inquiry *q, bool has_failed)
{
    struct outcome *outcome = q->outcome;
    const char *id =
        hazard_lookup(&outcome->logged.context, CONFIG_MASTER, "high-availability.cluster-id").text;
    bool is_used_up = has_failed && has_used_all_attempts(q);

    // The user will paste it, so it must be a real application ID.
    if (!util_starts_with(id, "application_") || id[strspn(id, "application_0123456789")] != '\0') {
        id = "APPLICATION-ID";
    }
    util_text_format(&outcome->advice,
                     "To see how the application ended, run `yarn application -status %s`.", id);
    if (!is_used_up) {
        util_text_format(
            &outcome->advice,
            " If it had a further attempt, add the output of `yarn logs -applicationId %s`.", id);
    }
    util_text_char(&outcome->advice, '\n');
    if (is_used_up) {
        add_issue(q, "YARN-ONCE", outcome_quote_of(q->story, STORY_NONE));
        outcome->causes[outcome->n_causes - 1].doubt =
            "likely; this was the last attempt that YARN grants, unless its cap was raised";
    }
}

// Explains a job that did not end and has no further JobManager in the logs.
static void judge_interruption(struct inquiry *q)
{
    struct outcome *outcome = q->outcome;
    bool on_yarn = q->story->processes[q->start->process].on_yarn;
    uint32_t latch = judge_lost_latch(q->story, q->run->last, &outcome->logged);
    uint32_t request = find_own(q, SIGN_SHUTDOWN_REQUEST);
    uint32_t fatal = find_own(q, SIGN_FATAL);
    uint32_t signal = find_own(q, SIGN_SIGTERM);
    uint32_t witness = find_witness(q);

    if (request != STORY_NONE) {
        (void)add_cause(outcome, "shutdown-request", "YARN told the JobManager to shut down",
                        outcome_quote_of(q->story, request));
        advise(outcome, JUDGE_SHUTDOWN_REQUEST_REMEDY);
    } else if (fatal != STORY_NONE) {
        add_exit(q, fatal, 1);
    } else if (signal != STORY_NONE) {
        (void)add_cause(outcome, "sigterm", "the JobManager received SIGTERM",
                        outcome_quote_of(q->story, signal));
        advise(outcome, on_yarn ? "Find out what stopped the JobManager: a preemption, `yarn "
                                  "application -kill` or a user."
                                : "Find out what stopped the JobManager: a node drain, an "
                                  "eviction, an upgrade or a user.");
    } else if (is_state(outcome, "SUSPENDED") && latch != STORY_NONE) {
        add_issue(q, "LEADER-LATCH", outcome_quote_of(q->story, latch));
        outcome->causes[0].doubt = "likely, unless a standby took over or the log was cut there";
        outcome->reason = "the JobManager reconnected to ZooKeeper, but did not lead again";
        outcome->is_open = true;
        return;
    } else if (is_state(outcome, "SUSPENDED")) {
        judge_suspension(q);
    } else if (q->run->n_failed_successors > 0) {
        add_exit(q, q->run->latest_exits.last, q->run->latest_exits.count);
    } else if (witness != STORY_NONE) {
        (void)add_cause(outcome, "jobmanager-lost", "the TaskManagers lost the JobManager",
                        outcome_quote_of(q->story, witness));
    } else {
        advise(outcome, "If the job has ended, add the rest of the log. If the JobManager was "
                        "killed, add the logs of its successor and of the TaskManagers.");
    }
    outcome->reason = outcome->n_causes > 0 ? outcome->causes[0].title : NULL;
    if (outcome->reason != NULL && logged_config_lacks_ha(&outcome->logged, q->start)) {
        outcome->lost_all = true;
        add_issue(q, "NO-HA", outcome_quote_of(q->story, STORY_NONE));
        return;
    }
    outcome->is_open = true;
    if (on_yarn) {
        judge_attempts(q, outcome->reason != NULL);
    } else if (q->run->n_failed_successors > 0) {
        advise(outcome, "No JobManager in these logs resumed the job. Start one after the repair.");
    } else if (outcome->reason != NULL) {
        advise(outcome, "Another JobManager may have taken over the job. Add its log.");
    }
}

// Only the same job ID shows that the work was the same.
static void judge_repetition(struct inquiry *q)
{
    const struct story_run *first = &q->story->runs[q->run->repeats];
    bool is_same_job = strcmp(first->job, q->story->events[q->run->first].job) == 0;
    struct outcome *outcome = q->outcome;

    if (first->unsaved != STORY_NONE) { // no restart policy prevents this rerun
        add_exit(q, first->unsaved, 0);
    } else {
        add_issue(q, "RUNS-AGAIN", outcome_quote_of(q->story, first->end));
    }
    outcome->lost_all = outcome->lost_all || is_same_job;
    if (outcome->reason == NULL && !outcome->is_open) {
        outcome->reason = is_same_job ? "it had already finished, and ran again after its "
                                        "JobManager was restarted"
                                      : "a job of this name had just finished, so this may be an "
                                        "unwanted second run";
    }
    advise(outcome, "Check whether the second run duplicated the job's output.");
}

// No failover shows that the last JobManager stopped its event log, but the next one would.
static void judge_event_log(struct inquiry *q)
{
    const struct story *story = q->story;
    uint32_t ended = find_own(q, SIGN_RECORDING_ENDS);

    if (ended == STORY_NONE || story->events[ended].at_ms > q->run->end_ms) {
        return;
    }
    add_issue(q, "WRITE-ERROR", outcome_quote_of(story, ended));
    if (story->n_runs > 1) {
        q->outcome->causes[q->outcome->n_causes - 1].doubt =
            "possibly in another job; the message does not name its job";
    }
    if (q->outcome->is_open) {
        advise(q->outcome, "If the job is still running, avoid a JobManager failover. It would "
                           "lose the work since event logging stopped, and the job could hang.");
    }
}

// --- the whole -----------------------------------------------------------------------------------

// Keeps the longest silence of the JobManager of `event` that reached up to `at_ms`, or nearly.
static void note_silence(struct inquiry *q, uint32_t event, int64_t at_ms)
{
    for (uint32_t i = 0; i < q->story->n_silences; i++) {
        const struct story_silence *s = &q->story->silences[i];
        const struct story_silence *longest = q->outcome->silence;

        if (s->process == q->story->events[event].process && s->from_ms <= at_ms &&
            s->to_ms >= at_ms - SILENCE_MS &&
            s->to_ms - s->from_ms >=
                (longest != NULL ? longest->to_ms - longest->from_ms : SILENCE_MS)) {
            q->outcome->silence = s;
        }
    }
}

// An attempt counts until its end is logged, which is late after a pause or a lost contact.
static void find_silence(struct inquiry *q)
{
    for (enum log_failure kind = 0; kind < LOG_FAILURES; kind++) {
        const struct story_failures *same = &q->run->failures[kind];

        if (same->count > 0 && (is_out_of_contact(kind) || kind == LOG_FAILURE_JOBMANAGER_SILENT ||
                                kind == LOG_FAILURE_JOBMANAGER_SLOW ||
                                kind == LOG_FAILURE_JOBMANAGER_UNREACHABLE)) {
            note_silence(q, same->last, q->story->events[same->last].at_ms);
        }
    }
    for (uint32_t i = 0; i < q->run->n_failovers; i++) {
        const struct story_failover *f = &q->story->failovers[q->run->first_failover + i];

        if (f->how == STORY_DEATH_STOPPED || f->how == STORY_DEATH_HUNG) {
            note_silence(q, f->before, f->death_ms);
        }
    }
}

static void sum_lost_work(struct inquiry *q)
{
    struct outcome *outcome = q->outcome;
    const struct story_run *run = q->run;
    bool is_running = outcome->is_open && outcome->reason == NULL;

    outcome->lost_all =
        outcome->lost_all || outcome->hangs || (run->has_ended && !is_state(outcome, "FINISHED"));
    outcome->lost_ms =
        outcome->lost_all ? run->slot_ms : run->discarded_ms + (is_running ? 0 : run->running_ms);
    outcome->is_at_least =
        outcome->is_at_least || run->begins_late || run->n_untimed > 0 || outcome->is_open ||
        (run->n_running > 0 && !run->has_ended && !is_state(outcome, "SUSPENDED"));
    outcome->knows_lost_work = !run->is_streaming && !run->shares_subtasks &&
                               (run->has_attempts || q->start->sign == SIGN_JOB_CREATED) &&
                               (run->slot_ms > 0 || run->n_untimed == 0);
    if (outcome->knows_lost_work && outcome->lost_ms > 0) {
        find_silence(q);
    }
}

void outcome_of_run(struct outcome *outcome, const struct story *story, const struct story_run *run)
{
    struct inquiry q = {.outcome = outcome, .story = story, .run = run};
    enum log_failure fatal = LOG_FAILURES;

    q.start = &story->events[run->last];
    memset(outcome, 0, sizeof *outcome);
    outcome->state = run->end != STORY_NONE ? story->events[run->end].state : "RUNNING";
    logged_config_read(&outcome->logged, &story->processes[q.start->process],
                       strategy_of(story, run));
    take_failovers(&q);
    if (run->failing != STORY_NONE) {
        fatal = judge_job_failure(&q);
    } else if (outcome->hangs) {
        outcome->reason = "no subtask was scheduled after a JobManager failover";
    } else if (!run->has_ended) {
        judge_interruption(&q);
    } else if (!is_state(outcome, "FINISHED")) {
        outcome->reason = "a user or a tool cancelled it; Flink does not log which";
    }
    // With restarts, such a job waits until somebody cancels it.
    if (run->failing == STORY_NONE && !is_state(outcome, "FINISHED")) {
        (void)judge_blocked_nodes(&q);
    }
    if (run->stalls.count > 0) {
        judge_stalls(&q);
    }
    for (enum log_failure kind = LOG_FAILURES; kind-- > 0;) {
        if (kind != fatal && run->failures[kind].count > 0 && !is_explained_by_failover(&q, kind)) {
            add_survived(&q, &run->failures[kind]);
        }
    }
    if (run->repeats != STORY_NONE) {
        judge_repetition(&q);
    }
    judge_exits(&q);
    judge_event_log(&q);
    sum_lost_work(&q);
    hazard_report_release(&q.remedied);
}

bool outcome_of_startup(struct outcome *outcome, const struct story *story)
{
    struct inquiry q = {.outcome = outcome, .story = story};

    memset(outcome, 0, sizeof *outcome);
    if (story->n_processes > 0) { // remedies need a configuration
        logged_config_read(&outcome->logged, &story->processes[0], NULL);
    }
    add_exits(&q, story->exits);
    hazard_report_release(&q.remedied);
    return outcome->n_causes > 0;
}

void outcome_of_trace(struct outcome *outcome, const struct bare_trace *bare)
{
    // It is judged as a log whose only event is the failure of a job.
    struct story_process process = {.file = bare->file};
    struct story_event event = {
        .sign = SIGN_JOB_STATE, .line = bare->line, .trace = (struct log_trace *)&bare->trace};
    struct story story = {.processes = &process, .n_processes = 1, .events = &event, .n_events = 1};
    struct story_run run = {.failing = 0, .culprit = STORY_NONE};
    struct inquiry q = {.outcome = outcome, .story = &story, .run = &run, .start = &event};
    const char *strategy = strategy_of(&story, &run);

    memset(outcome, 0, sizeof *outcome);
    outcome->state = strategy != NULL ? "FAILED" : NULL;
    logged_config_read(&outcome->logged, &process, strategy);
    outcome->logged.config.version = ""; // it would point into `process`
    (void)judge_job_failure(&q);
    if (bare->trace.kind == LOG_FAILURE_UNKNOWN) {
        outcome->causes[0].title = "the cause is unknown, because the trace ends before it";
        outcome->causes[0].quotes[0].text = strategy;
        outcome->reason = outcome->causes[0].title;
    }
    hazard_report_release(&q.remedied);
}

void outcome_release(struct outcome *outcome)
{
    util_text_release(&outcome->advice);
    hazard_report_release(&outcome->plan);
    logged_config_release(&outcome->logged);
}
