// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "tools/postmortem/logs/signs.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "config/connectors.h"

#include "tools/postmortem/logs/trace.h"

// All of these read the same in 1.20.1, 2.0.0, 2.1.0, 2.2.0 and 2.3.0, and are written at INFO or
// above, as by Flink's own logging configuration. The first row that fits counts.
static const struct sign_row rows[] = {
    {SIGN_SETTING, "configuration property: ", ", ", "1.20"},
    {SIGN_PROCESS, " Starting ", "(Version: ", "1.20"},
    {SIGN_SIGTERM, "RECEIVED SIGNAL 15: SIGTERM", NULL, "1.20"},
    {SIGN_LEADS, " was granted leadership with leader id ", NULL, "1.20"},
    {SIGN_JOB_STARTS, "Starting execution of job '", " under job master id ", "1.20"},
    {SIGN_STEPS_DOWN, "Stopping the JobMaster for job '", NULL, "1.20"},
    {SIGN_REVOKED, " was revoked leadership with leader id ", NULL, "1.20"},
    {SIGN_PING_MISSED, "Client session timed out, have not heard from server", NULL, "1.20"},
    {SIGN_RECOVERS, "Try to recover status from previously failed job master", NULL, "1.20"},
    {SIGN_SOURCE_ANEW, "Restart all tasks of jobVertex ", "support batch snapshot", "1.20"},
    {SIGN_REPLAYED, "Replay all job events successfully", NULL, "1.20"},
    {SIGN_REPLAY_FAILED, "Fail to replay log for ", NULL, "1.20"},
    {SIGN_PARTITIONS, "Partitions to be released: ", "missed partitions: [", "1.20"},
    {SIGN_RECOVERED, "successfully recovered from JM failover", NULL, "1.20"},
    {SIGN_RECOVERY_FAILED, "recover failed from JM failover", NULL, "1.20"},
    {SIGN_JOB_CREATED, "Initializing job '", "' (", "1.20"},
    {SIGN_JOB_STATE, "Job ", " switched from state ", "1.20"},
    {SIGN_DEPLOYS, "Deploying ", " with attempt id ", "1.20"},
    {SIGN_SUBTASK_STATE, ") switched from ", " to ", "1.20"},
    {SIGN_LATE_REPORT, "Received late report of partition metrics from ", NULL, "1.20"},
    {SIGN_RECORDING_ENDS, "Do not record events any more", NULL, "1.20"},
    {SIGN_NO_RESTART, "Recovery is suppressed by NoRestartBackoffTimeStrategy", NULL, "1.20"},
    {SIGN_OUTPUT_GONE, "PartitionNotFoundException: Partition ", " not found", "1.20"},
    {SIGN_OUTPUT_CLOSED, "File writer is already closed", NULL, "1.20"},
    {SIGN_CONNECTION_LOST, "Association with remote system ", " has failed", "1.20"},
    {SIGN_LEADER_MISSED, "The heartbeat of JobManager with id ", " timed out", "1.20"},
    {SIGN_LEADER_LOST, "JobManager for job ", " lost leadership", "1.20"},
    {SIGN_NEW_LEADER, "Found new job leader for job id ", NULL, "1.20"},
    {SIGN_KEEPS_OUTPUTS, "Waiting for ", " mills for job ", "1.20"},
    {SIGN_GIVES_UP, "RegistrationTimeoutException: Could not register", NULL, "1.20"},
    {SIGN_SHUTDOWN_REQUEST, "Received shutdown request from YARN ResourceManager", NULL, "1.20"},
    {SIGN_CUT_OFF, "Closing TaskExecutor connection ", "leader changed to new address", "1.20"},
    {SIGN_CLASS_MISSING, "ClassNotFoundException", NULL, "1.20"},
    {SIGN_OUT_OF_MEMORY, "java.lang.OutOfMemoryError", NULL, "1.20"},
    {SIGN_FATAL, "Fatal error occurred ", NULL, "1.20"},
    {SIGN_FATAL, "FATAL: Thread '", "Stopping the process", "1.20"},
    {SIGN_FATAL, "Could not start cluster entrypoint ", NULL, "1.20"},
    {SIGN_FATAL, "Could not create application program", NULL, "1.20"},
    {SIGN_JOB_ENDS, "Job ", " reached terminal state ", "1.20"},
    {SIGN_GRAPH, "Created execution graph ", " for job ", "1.20"},
    {SIGN_PARALLELISM, "Parallelism of JobVertex: ", " is decided to be ", "1.20"},
    {SIGN_CHECKPOINT, "Completed checkpoint ", " for job ", "1.20"},
    {SIGN_GLOBAL_FAILURE, "Trying to recover from a global failure", NULL, "1.20"},
    {SIGN_HYBRID_FAILS, "HybridSourceSplitEnumerator.handleSplitRequest(", NULL, "1.20"},
    {SIGN_MESSAGE_DISCARDED, "JobMaster has not been started yet", "RunAsync", "1.20"},
    {SIGN_NODE_BLOCKED, "Newly added ", " blocked nodes", "1.20"},
    {SIGN_REPORT_TIMEOUT, "Timeout occurred after ", " while fetching partition", "1.20"},
    {SIGN_WORKER_REGISTERS, "Registering TaskManager with ResourceID ", " (", "1.20"},
    {SIGN_WORKER_ENDED, "Worker ", " is terminated. Diagnostics: ", "1.20"},
    {SIGN_WORKER_SILENT, "Heartbeat of TaskManager with id ", " timed out", "1.20"},
    {SIGN_WORKER_SILENT, "heartbeat of TaskManager with id ", " timed out", "1.20"},
    {SIGN_ZOOKEEPER_SUSPENDED, "State change: SUSPENDED", NULL, "1.20"},
    {SIGN_ZOOKEEPER_SUSPENDED, "Connection to ZooKeeper suspended", NULL, "1.20"},
    {SIGN_ZOOKEEPER_RECONNECTED, "State change: RECONNECTED", NULL, "1.20"},
    {SIGN_ZOOKEEPER_RECONNECTED, "Connection to ZooKeeper was reconnected", NULL, "1.20"},
    {SIGN_ZOOKEEPER_LOST, "State change: LOST", NULL, "1.20"},
    {SIGN_ZOOKEEPER_LOST, "Connection to ZooKeeper lost", NULL, "1.20"},
};

#define N_ROWS (sizeof rows / sizeof rows[0])

const struct sign_row *sign_row_at(uint32_t index)
{
    return index < N_ROWS ? &rows[index] : NULL;
}

// --- what it tells -------------------------------------------------------------------------------

// The first word of 32 hexadecimal digits.
static void read_job(struct sign_line *found, const char *text)
{
    for (const char *at = text; *at != '\0'; at++) {
        size_t size = strspn(at, "0123456789abcdef");

        if (size == 32 && (at == text || isalnum((unsigned char)at[-1]) == 0)) {
            memcpy(found->job, at, 32);
            found->job[32] = '\0';
            return;
        }
        at += size > 0 ? size - 1 : 0;
    }
}

static void read_vertex(struct sign_line *found, const char *digits)
{
    char half[17] = {0};

    for (size_t i = 0; i < 2; i++) {
        memcpy(half, digits + 16 * i, 16);
        found->vertex[i] = strtoull(half, NULL, 16);
    }
}

// Reads "NAME (ID) is decided to be 3 according to forward group's parallelism".
static void read_parallelism(struct sign_line *found, const char *name, const char *decided)
{
    if (decided - name > 33 && strspn(decided - 33, "0123456789abcdef") == 32) {
        read_vertex(found, decided - 33);
        found->count = (uint32_t)strtoul(decided + strlen(" is decided to be "), NULL, 10);
        found->roles = strstr(decided, "forward group") != NULL ? SIGN_ROLE_FORWARD : 0U;
    }
}

// An attempt is named by the graph, the stage, the subtask and its own number:
// "<32 digits>_<32 digits>_3_0".
static void read_attempt(struct sign_line *found, const char *text)
{
    for (const char *at = strchr(text, '_'); at != NULL; at = strchr(at + 1, '_')) {
        if (at - text >= 32 && strspn(at - 32, "0123456789abcdef") == 32 &&
            strspn(at + 1, "0123456789abcdef") == 32 && at[33] == '_' &&
            isdigit((unsigned char)at[34]) != 0) {
            char half[17] = {0};

            read_vertex(found, at + 1);
            memcpy(half, at - 32, 16);
            found->graph = strtoull(half, NULL, 16);
            char *end;
            found->subtask = (uint32_t)strtoul(at + 34, &end, 10);
            found->attempt = *end == '_' ? (uint32_t)strtoul(end + 1, NULL, 10) : 0;
            found->has_subtask = true;
            return;
        }
    }
}

// The word behind `marker`, such as " to " in "switched from RUNNING to FINISHED on tm1."
static void read_state(struct sign_line *found, const char *text, const char *marker)
{
    const char *at = strstr(text, marker);
    const char *state = at == NULL ? "" : at + strlen(marker);
    size_t size = strspn(state, "ABCDEFGHIJKLMNOPQRSTUVWXYZ");

    size = size < sizeof found->state ? size : sizeof found->state - 1;
    memcpy(found->state, state, size);
    found->state[size] = '\0';
}

// How many names a list "[a, b, c]" holds, from behind its bracket on. Names hold brackets of their
// own only in pairs.
static uint32_t count_list(const char *list)
{
    uint32_t depth = 0;
    uint32_t count = list[0] == ']' ? 0 : 1;

    for (const char *at = list; *at != '\0' && (*at != ']' || depth > 0); at++) {
        depth += *at == '[' ? 1 : *at == ']' ? UINT32_MAX : 0;
        count += *at == ',' && depth == 0 ? 1 : 0;
    }
    return count;
}

// The committers of Paimon and Iceberg are chained to an empty sink, which writes nothing.
static bool writes_output(const char *line)
{
    static const char *const writers[] = {"Writer", "batch_writer"};
    const char *committer = strstr(line, "Committer");

    for (size_t i = 0; i < sizeof(writers) / sizeof(writers[0]); i++) {
        const char *writer = strstr(line, writers[i]);

        if (writer != NULL && (committer == NULL || writer < committer)) {
            return true;
        }
    }
    return committer == NULL && strstr(line, "Sink: ") != NULL;
}

static unsigned read_roles(const char *line)
{
    bool is_input_format =
        strstr(line, "Source: Custom Source") != NULL || strstr(line, "InputFormat") != NULL;
    // The first test spares most lines the search, and skips Paimon's "Global Committer".
    bool is_pre_commit =
        strstr(line, "commit") != NULL && scenario_connectors_find_committer(line) != NULL;
    // Hive's sink has no name of its own, so any sink that predates the Sink API counts.
    const char *sink = strstr(line, "Sink: ");
    bool is_published = sink != NULL && strstr(sink, ": Writer") == NULL &&
                        strstr(sink, "Committer") == NULL;

    return (is_published ? SIGN_ROLE_PUBLISHED : 0U) |
           (writes_output(line) ? SIGN_ROLE_OUTPUT : 0U) |
           (strstr(line, "Source: ") != NULL ? SIGN_ROLE_SOURCE : 0U) |
           (strstr(line, "IcebergFilesCommitter") != NULL ? SIGN_ROLE_APPENDER : 0U) |
           (is_pre_commit ? SIGN_ROLE_PRE_COMMIT : 0U) |
           (strstr(line, ": Writer") != NULL ? SIGN_ROLE_WRITER : 0U) |
           (strstr(line, ": Committer") != NULL ? SIGN_ROLE_COMMITTER : 0U) |
           (is_input_format ? SIGN_ROLE_INPUT_FORMAT : 0U);
}

// Flink 2.3 logs the state of an application like that of a job, and its name may contain "Job ".
static bool is_application_state(const char *line, const char *job)
{
    for (const char *at = strstr(line, "Application "); at != NULL && at < job;
         at = strstr(at + 1, "Application ")) {
        if (at == line || isalnum((unsigned char)at[-1]) == 0) {
            return true;
        }
    }
    return false;
}

// Reads "NAME (ID)" or "'NAME' (ID)". A name may itself contain something like an ID.
static void read_named_job(struct sign_line *found, const char *name)
{
    const char *id = NULL;

    for (const char *at = strchr(name, '('); at != NULL; at = strchr(at + 1, '(')) {
        id = strspn(at + 1, "0123456789abcdef") == 32 && at[33] == ')' ? at : id;
    }
    if (id == NULL) {
        return;
    }
    memcpy(found->job, id + 1, 32);
    size_t size = id > name ? (size_t)(id - name) - 1 : 0;
    size_t quote = size >= 2 && name[0] == '\'' && name[size - 1] == '\'' ? 1 : 0;
    log_copy_name(found->name, sizeof found->name, name + quote, size - 2 * quote);
}

// Reads "... - NAME (1/4) (ATTEMPT) switched from RUNNING to FAILED on WORKER @ HOST".
static void read_failed_subtask(struct sign_line *found, const char *line, const char *switched)
{
    const char *dash = strstr(line, " - ");
    const char *name = dash != NULL && dash < switched        ? dash + 3
                       : isdigit((unsigned char)line[0]) != 0 ? line + strcspn(line, " ") + 1
                                                              : line;
    const char *end = switched;
    const char *on = strstr(switched, " to FAILED on ");
    const char *worker = on != NULL ? on + strlen(" to FAILED on ") : "";

    while (end > name && *end != '(') {
        end--;
    }
    log_copy_name(found->name, sizeof found->name, name, end > name ? (size_t)(end - name) - 1 : 0);
    (void)snprintf(found->text, sizeof found->text, "%.*s",
                   worker[0] == '[' ? 0 : (int)strcspn(worker, " \r\n"), worker);
}

static void read_job_details(struct sign_line *found, const char *line, const char *at,
                             const char *then)
{
    if (found->sign == SIGN_JOB_STARTS || found->sign == SIGN_JOB_CREATED) {
        read_named_job(found, at[0] == '(' ? at : strchr(at, '\''));
    } else if (found->sign == SIGN_JOB_STATE) {
        read_named_job(found, at[0] == '(' ? at : at + strlen("Job "));
        read_state(found, then, " to ");
    } else if (found->sign == SIGN_STEPS_DOWN) {
        read_named_job(found, at);
        found->name[0] = '\0';
    } else if (found->sign == SIGN_JOB_ENDS) {
        read_job(found, at);
        read_state(found, then, " state ");
    } else if (found->sign == SIGN_RECOVERY_FAILED && at - line >= 33) { // "Job ID recover failed"
        read_job(found, at - 33);
    } else if (found->sign == SIGN_NEW_LEADER || found->sign == SIGN_REPLAY_FAILED) {
        read_job(found, at);
    } else if (found->sign == SIGN_CHECKPOINT || found->sign == SIGN_GRAPH) {
        read_job(found, then);
    }
    if (found->sign == SIGN_GRAPH && found->job[0] != '\0') {
        char half[17] = {0};

        memcpy(half, at + strlen("Created execution graph "), 16);
        found->graph = strtoull(half, NULL, 16);
    }
}

static void read_details(struct sign_line *found, const char *line, const char *at,
                         const char *then)
{
    if (found->sign == SIGN_SETTING) { // its value is never printed
        (void)snprintf(found->text, sizeof found->text, "%.*s", (int)strcspn(at, "\r\n"), at);
    } else if (found->sign != SIGN_SUBTASK_STATE && found->sign != SIGN_DEPLOYS) {
        log_copy_message(found->text, sizeof found->text, at, strcspn(at, "\r\n"));
    }
    read_job_details(found, line, at, then);
    if (found->sign == SIGN_SUBTASK_STATE) {
        read_state(found, at, " to ");
    }
    if (found->sign == SIGN_SUBTASK_STATE && strcmp(found->state, "FAILED") == 0) {
        read_failed_subtask(found, line, at);
    }
    if (found->sign == SIGN_SUBTASK_STATE || found->sign == SIGN_DEPLOYS ||
        found->sign == SIGN_OUTPUT_GONE) {
        read_attempt(found, line);
        found->roles = read_roles(line);
        found->of_worker = strstr(line, ")#") != NULL; // "join (1/4)#0 (...) switched from"
    }
    if (found->sign == SIGN_PARALLELISM) {
        read_parallelism(found, at, then);
    }
    if (found->sign == SIGN_PARTITIONS) {
        found->count = count_list(then + strlen("missed partitions: ["));
        found->reserves = strstr(then, "to be reserved: []") == NULL;
    }
}

// Flink logs a job's name as it is. If that has a line feed, the id and the rest of the message are
// on a line of their own.
static bool read_continuation(struct sign_line *found, const char *line)
{
    const char *start = strstr(line, ") under job master id ");
    const char *end = start != NULL ? start : strstr(line, ") switched from state ");

    if (end == NULL || end - line < 33 || end[-33] != '(' ||
        strspn(end - 32, "0123456789abcdef") != 32 || is_application_state(line, end)) {
        return false;
    }
    found->sign = start != NULL ? SIGN_JOB_STARTS : SIGN_JOB_STATE;
    read_details(found, line, end - 33, end);
    return true;
}

bool sign_read(struct sign_line *found, const char *line, size_t size)
{
    memset(found, 0, sizeof *found);
    found->timed = log_time_read(&found->time, line, size);
    found->rule = strstr(line, "--------------------") != NULL;
    for (size_t i = 0; i < N_ROWS; i++) {
        const char *at = strstr(line, rows[i].text);
        const char *then = at == NULL || rows[i].then == NULL
                               ? at
                               : strstr(at + strlen(rows[i].text), rows[i].then);

        if (then != NULL && rows[i].sign == SIGN_JOB_STATE && is_application_state(line, at)) {
            break;
        }
        if (rows[i].sign == SIGN_DEPLOYS && read_continuation(found, line)) {
            break; // the rows about jobs did not match
        }
        if (then != NULL && rows[i].sign == SIGN_SUBTASK_STATE &&
            strstr(at, ") switched from state ") == at) {
            break; // an application's
        }
        if (then != NULL) {
            found->sign = rows[i].sign;
            read_details(found, line, at, then);
            break;
        }
    }
    return found->timed || found->sign != SIGN_NONE;
}
