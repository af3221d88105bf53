// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/run/diagnosis.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "config/releases.h"
#include "hazards/keys.h"
#include "hazards/print.h"
#include "loader/flink_keys.h"
#include "sim/assert.h"
#include "util/sort.h"
#include "util/units.h"

static const char *const incidents[MODEL_INCIDENT_COUNT] = {
    [MODEL_INCIDENT_JOBMANAGER_LOST] = "the JobManager failed",
    [MODEL_INCIDENT_OUT_OF_HEAP] = "the JobManager ran out of heap",
    [MODEL_INCIDENT_RECOVERY_FAILED] = "the new JobManager could not recover the job",
    [MODEL_INCIDENT_GLOBAL_FAILURE] = "the job had a global failure",
    [MODEL_INCIDENT_TASKMANAGER_LOST] = "a TaskManager was lost",
    [MODEL_INCIDENT_TASKMANAGER_VANISHED] = "a TaskManager's node was lost",
    [MODEL_INCIDENT_TASKMANAGER_PAUSED] = "a paused TaskManager missed heartbeat.timeout",
    [MODEL_INCIDENT_JOBMANAGER_PAUSED] = "the paused JobManager missed heartbeat.timeout",
    [MODEL_INCIDENT_SPLIT_TIMED_OUT] =
        "the paused JobManager did not answer a split request within pekko.ask.timeout",
    [MODEL_INCIDENT_START_TIMED_OUT] =
        "the paused JobManager did not answer a starting subtask within pekko.ask.timeout",
    [MODEL_INCIDENT_DEPLOYMENT_TIMED_OUT] =
        "a paused TaskManager did not answer a deployment within pekko.ask.timeout",
    [MODEL_INCIDENT_SESSION_EXPIRED] =
        "the JobManager resumed with an expired ZooKeeper session, and its subtasks failed",
    [MODEL_INCIDENT_TASKMANAGER_DISCONNECTED] = "a TaskManager disconnected from the JobManager",
    [MODEL_INCIDENT_TIER_REJECTED_READ] =
        "the shuffle tier refused to serve a partition of the previous JobManager",
    [MODEL_INCIDENT_RESTARTED_ENDLESSLY] = "subtasks were still failing at each start",
    [MODEL_INCIDENT_OUTPUT_REJECTED] =
        "a producer could not run again, because the consumers of its output differ in parallelism",
    [MODEL_INCIDENT_OPERATOR_RESUBMITTED] =
        "the job failed and left rows, and the Kubernetes operator submitted it again",
    [MODEL_INCIDENT_PARTITION_RELEASED] = "the job lost a partition that it still needed",
    [MODEL_INCIDENT_STAGE_NOT_INITIALIZED] =
        "the new JobManager recovered a log without the start of a stage, and never started it",
    [MODEL_INCIDENT_COMPLETION_MISSED] =
        "the new JobManager recovered all subtasks as finished, and never ended the job",
    [MODEL_INCIDENT_CONSUMER_NOT_SCHEDULED] =
        "the new JobManager recovered a producer, and never scheduled its consumers",
    [MODEL_INCIDENT_NODES_BLOCKED] =
        "the JobManager blocked the last node as slow, and never ended a block",
    [MODEL_INCIDENT_SLOTS_REFUSED] =
        "the job's slot requests timed out, because it had blocked all nodes as slow for good",
    [MODEL_INCIDENT_CONSUMER_FINISHED] =
        "a producer finished again, and Flink failed the job when it scheduled a finished consumer",
    [MODEL_INCIDENT_SIZE_UNKNOWN] =
        "Flink failed the job, because it restarted a subtask without its recovered input",
    [MODEL_INCIDENT_START_REPEATED] =
        "the new JobManager read the start of a stage twice, and never scheduled a subtask",
    [MODEL_INCIDENT_RESTART_ABORTED] =
        "the recovery failed, and the new JobManager lacked an input's size to restart the job",
    [MODEL_INCIDENT_COPIES_STALLED] =
        "a subtask had only a speculative copy left, which still waited for slots",
    [MODEL_INCIDENT_STALLED] = "the job had nothing left to run, but had not finished",
    [MODEL_INCIDENT_NO_TASKMANAGER] = "the job was still waiting for a TaskManager",
    [MODEL_INCIDENT_LIMIT_REACHED] = "the simulation reached its limit",
    [MODEL_INCIDENT_COMMITTED_AFTER_REPLAY] =
        "the sink committed again the rows of a writer whose finish the recovery had missed",
    [MODEL_INCIDENT_COMMITTED_AFTER_RESET] =
        "the sink committed again the rows of a writer that had been reset",
    [MODEL_INCIDENT_SPLITS_READ_TWICE] = "the new JobManager began to assign all splits again",
    [MODEL_INCIDENT_STALE_STATE_RESTORED] =
        "a recovery left a source's splits and its finished subtasks out of step",
    [MODEL_INCIDENT_ROWS_NOT_FORWARDED] =
        "a subtask began to write rows that its forward consumer does not read",
    [MODEL_INCIDENT_PUBLISHED_AGAIN] =
        "a second publication deleted the files of recovered writers",
    [MODEL_INCIDENT_APPENDED_AGAIN] = "the committer began to append its files a second time",
    [MODEL_INCIDENT_WRITTEN_AGAIN] =
        "a writer without transactions began to write its rows a second time",
    [MODEL_INCIDENT_PUBLISHED_TWICE] =
        "a second publication added the files of writers that had requested their splits again",
    [MODEL_INCIDENT_NOTHING_COMMITTED] = "the sink ran its commit, which added no rows",
    [MODEL_INCIDENT_TRANSACTION_EXPIRED] = "Kafka aborted a transaction that was not yet committed",
    [MODEL_INCIDENT_RESUBMISSION_APPENDED] =
        "the resubmitted job began to append the rows that the first one had committed",
    [MODEL_INCIDENT_FOLDER_EMPTIED] = "the new JobManager emptied the output folder",
    [MODEL_INCIDENT_SUBMISSION_REJECTED] = "Flink rejected the job",
    [MODEL_INCIDENT_LOG_NOT_OPENED] =
        "the JobManager could not create or list the event log's folder",
    [MODEL_INCIDENT_STORAGE_UNAVAILABLE] =
        "a storage fault still kept the JobManager from loading or ending the job",
    [MODEL_INCIDENT_RESULT_EMPTY] = "the finished job left an empty result file, and no JobManager "
                                    "starts until that file is deleted",
    [MODEL_INCIDENT_NOT_REELECTED] =
        "the JobManager reconnected to ZooKeeper, and never became the leader again",
};

// The root causes that are keys of a scenario.
static const struct {
    const char *title, *remedy;
} settings[MODEL_ROOT_COUNT] = {
    [MODEL_ROOT_WORKER_RESTART] = {"lost TaskManagers are never replaced",
                                   "Set cluster.restart to the time that a replacement takes."},
    [MODEL_ROOT_STOP_AT] = {"the simulation stopped at its time limit while the job was running",
                            "Raise stop-at to see how the job ends."},
    [MODEL_ROOT_EVENTS_MAX] = {"the simulation stopped at its event limit",
                               "Raise events-max to see how the job ends."},
};

// The setting that turned the incident into the end of the job, or NULL.
static const char *consequence(const struct model_config *config,
                               const struct model_diagnosis *diagnosis)
{
    if (model_incident_is_restartable(diagnosis->incident) ||
        diagnosis->incident == MODEL_INCIDENT_SLOTS_REFUSED) {
        return config->restart.kind == MODEL_RESTART_NONE
                   ? "The job cannot restart: restart-strategy.type is none."
                   : "The restart strategy allows no more restarts.";
    }
    if (diagnosis->incident == MODEL_INCIDENT_SUBMISSION_REJECTED) {
        return diagnosis->root == MODEL_ROOT_SHUFFLE_TIER
                   ? "With job recovery and a shuffle tier, the JobManager does not start."
               : diagnosis->root == MODEL_ROOT_STORAGE_DIR
                   ? "High availability and job recovery need high-availability.storageDir."
                   : "Only the Default scheduler accepts pipelined exchanges.";
    }
    if (diagnosis->incident == MODEL_INCIDENT_STORAGE_UNAVAILABLE &&
        diagnosis->at_ns == config->stop_at_ns) {
        return "Raise stop-at to see how the job ends.";
    }
    if (diagnosis->incident == MODEL_INCIDENT_ROWS_NOT_FORWARDED) {
        return "On Flink, a sink's committer may instead fail until the job ends.";
    }
    for (uint32_t i = 0; diagnosis->root == MODEL_ROOT_RESUBMITTED && i < config->n_stages; i++) {
        if (config->stages[i].is_append_assumed) {
            return "Recoup assumes an append; otherwise, give the table's stage a write-mode.";
        }
    }
    if (diagnosis->incident == MODEL_INCIDENT_PUBLISHED_AGAIN) {
        return "On Flink, only the files that had already been moved are lost.";
    }
    if (diagnosis->incident == MODEL_INCIDENT_PUBLISHED_TWICE) {
        return "On Flink, only the rows that had already been published can be duplicates.";
    }
    if (diagnosis->root == MODEL_ROOT_NO_HA) {
        return "High availability is disabled, so the job cannot recover.";
    }
    if (diagnosis->root == MODEL_ROOT_YARN_ONCE) {
        return config->master.attempts > model_granted_attempts(&config->master)
                   ? "YARN's cap on the attempts (master.max-attempts) allows no further "
                     "JobManager."
                   : "yarn.application-attempts allows no further JobManager.";
    }
    return diagnosis->root == MODEL_ROOT_NO_SUCCESSOR ? "No JobManager takes over the job." : NULL;
}

const char *run_missing_unit(const struct model_diagnosis *diagnosis)
{
    bool is_of_subtasks = diagnosis->incident == MODEL_INCIDENT_ROWS_NOT_FORWARDED ||
                          diagnosis->incident == MODEL_INCIDENT_PUBLISHED_AGAIN ||
                          diagnosis->incident == MODEL_INCIDENT_FOLDER_EMPTIED ||
                          diagnosis->incident == MODEL_INCIDENT_NOTHING_COMMITTED ||
                          diagnosis->incident == MODEL_INCIDENT_TRANSACTION_EXPIRED;

    return is_of_subtasks ? "subtask" : "split";
}

const char *run_incident_phrase(enum model_incident incident)
{
    SIM_ASSERT(incident < MODEL_INCIDENT_COUNT);
    return incidents[incident];
}

static bool has_hybrid_source(const struct model_config *config)
{
    for (uint32_t i = 0; i < config->n_stages; i++) {
        if (config->stages[i].source.is_hybrid) {
            return true;
        }
    }
    return false;
}

void run_diagnosis_describe(const struct model_config *config,
                            const struct model_diagnosis *diagnosis, struct util_text *text)
{
    const char *name = model_root_cause_name(diagnosis->root);
    const char *end = consequence(config, diagnosis);
    char time[UTIL_UNITS_SIZE];

    if (diagnosis->incident == MODEL_INCIDENT_NONE) {
        return;
    }
    // No restart gets past that failure, so the run ends at once, like one that Flink rejects.
    if (diagnosis->root == MODEL_ROOT_SPECULATION_SOURCE) {
        util_text_format(text, " Cause: %s. %s fails at each start while %s is true.", name,
                         has_hybrid_source(config) ? "The HybridSource" : "The job's source",
                         SCENARIO_SPECULATION_KEY);
        return;
    }
    util_text_format(text, " Cause: %s. At %s, %s.", name != NULL ? name : "unknown",
                     util_duration(time, diagnosis->at_ns), incidents[diagnosis->incident]);
    if (end != NULL) {
        util_text_format(text, " %s", end);
    }
    if (diagnosis->root == MODEL_ROOT_SHARED_OUTPUT && config->assumes_latest_patch) {
        util_text_format(text, " Recoup assumes the latest patch release; state yours in %s.",
                         FLINK_RELEASE_KEY);
    }
}

void run_diagnosis_json(const struct model_diagnosis *diagnosis, struct util_json *json)
{
    util_json_key(json, "cause");
    if (diagnosis->incident == MODEL_INCIDENT_NONE) {
        util_json_null(json);
        return;
    }
    util_json_object(json);
    util_json_put_string(json, "name", model_root_cause_name(diagnosis->root));
    util_json_put_string(json, "event", model_incident_name(diagnosis->incident));
    util_json_put_i64(json, "at_ns", diagnosis->at_ns);
    util_json_end_object(json);
}

const char *run_root_title(enum model_root_cause root)
{
    const struct hazard *rule = hazard_of_root(root);

    SIM_ASSERT(root != MODEL_ROOT_UNKNOWN);
    // The rule's title is about a failover, but any lost connection starts the timer.
    if (root == MODEL_ROOT_WORKER_TIMER) {
        return "a TaskManager released its partitions because " KEY_RETENTION " is too short";
    }
    return rule != NULL ? rule->title : settings[root].title;
}

void run_root_remedy(const struct hazard_context *context, enum model_root_cause root,
                     struct util_text *text)
{
    const struct hazard *rule = hazard_of_root(root);
    struct hazard_finding finding;

    SIM_ASSERT(root != MODEL_ROOT_UNKNOWN);
    if (rule == NULL) {
        util_text_add(text, settings[root].remedy);
        return;
    }
    hazard_remedy(context, rule, &finding);
    hazard_defer_to_advice(context, &finding);
    hazard_print_remedy(&finding, text);
}

static bool is_more_frequent(const void *a, const void *b, const void *context)
{
    const struct run_causes *causes = context;

    return causes->runs[*(const enum model_root_cause *)a] >
           causes->runs[*(const enum model_root_cause *)b];
}

uint32_t run_causes_sort(const struct run_causes *causes,
                         enum model_root_cause sorted[MODEL_ROOT_COUNT])
{
    uint32_t n = 0;

    for (int root = MODEL_ROOT_UNKNOWN + 1; root < MODEL_ROOT_COUNT; root++) {
        if (causes->runs[root] > 0) {
            sorted[n++] = (enum model_root_cause)root;
        }
    }
    util_sort(sorted, n, sizeof(*sorted), is_more_frequent, causes);
    if (causes->runs[MODEL_ROOT_UNKNOWN] > 0) {
        sorted[n++] = MODEL_ROOT_UNKNOWN;
    }
    return n;
}

void run_causes_describe(const struct run_causes *causes, struct util_text *text)
{
    enum model_root_cause sorted[MODEL_ROOT_COUNT];
    uint32_t n = run_causes_sort(causes, sorted);

    if (n == 0 || sorted[0] == MODEL_ROOT_UNKNOWN) {
        return;
    }
    for (uint32_t i = 0; i < n; i++) {
        const char *name = model_root_cause_name(sorted[i]);

        util_text_format(text, "%s%s", i == 0 ? " (" : ", ",
                         name != NULL ? name : "an unknown cause");
        if (n > 1) {
            util_text_format(text, " in %" PRIu32, causes->runs[sorted[i]]);
        }
    }
    util_text_char(text, ')');
}

void run_causes_print(const struct run_causes *causes, struct util_page *page)
{
    enum model_root_cause sorted[MODEL_ROOT_COUNT];
    uint32_t n = run_causes_sort(causes, sorted);

    util_text_add(page->text, n > 0 ? "\nCauses of the bad outcomes\n" : "");
    for (uint32_t i = 0; i < n; i++) {
        struct util_text words = {0};
        bool is_known = sorted[i] != MODEL_ROOT_UNKNOWN;
        uint32_t runs = causes->runs[sorted[i]];

        util_text_format(&words, "%s in %" PRIu32 " run%s: %s.",
                         is_known ? model_root_cause_name(sorted[i]) : "UNEXPLAINED", runs,
                         runs == 1 ? "" : "s",
                         is_known ? run_root_title(sorted[i]) : "this is a bug in Recoup");
        util_page_paragraph(page, "", 2, is_known ? UTIL_PLAIN : UTIL_RED, &words);
    }
}

void run_causes_json(const struct run_causes *causes, struct util_json *json)
{
    enum model_root_cause sorted[MODEL_ROOT_COUNT];

    util_json_put_array(json, "causes");
    for (uint32_t i = 0, n = run_causes_sort(causes, sorted); i < n; i++) {
        util_json_object(json);
        util_json_put_string(json, "name", model_root_cause_name(sorted[i]));
        util_json_put_u64(json, "runs", causes->runs[sorted[i]]);
        util_json_end_object(json);
    }
    util_json_end_array(json);
}

void run_violation_message(const char *message, struct util_text *text)
{
    char time[UTIL_UNITS_SIZE];

    while (*message != '\0') {
        size_t digits = strspn(message, "0123456789");
        bool is_time = digits > 3 && digits < 19 && strncmp(message + digits, " ns", 3) == 0;

        if (is_time) {
            util_text_add(text, util_duration(time, strtoll(message, NULL, 10)));
            message += digits + 3;
        } else {
            digits = digits > 0 ? digits : 1;
            util_text_bytes(text, message, digits);
            message += digits;
        }
    }
}
