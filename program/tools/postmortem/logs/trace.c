// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "tools/postmortem/logs/trace.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "util/array.h"
#include "util/names.h"
#include "util/secrets.h"

#define CAUSED_BY "Caused by: "
#define SUPPRESSED_BY "Recovery is suppressed by "
#define CELEBORN "org.apache.celeborn."
#define RUNTIME "org.apache.flink.runtime."
#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define CLASS_CHARACTERS LETTERS "0123456789_$."

// --- text that is shown --------------------------------------------------------------------------

// A cut within the credentials of a URL would hide the '@' by which they are recognised.
static size_t size_before_cut_url(const char *text, size_t size)
{
    size_t word = size;

    while (word > 0 && text[word - 1] != ' ') {
        word--;
    }
    const char *url = strstr(text + word, "://");
    return url != NULL ? (size_t)(url + 3 - text) : size;
}

// Copies what fits, and leaves room for a suffix of four characters.
static size_t copy_masked(char *into, size_t capacity, const char *text, size_t size)
{
    size_t kept = size < capacity - 8 ? size : capacity - 8;

    while (kept < size && kept > 0 && ((unsigned char)text[kept] & 0xc0) == 0x80) {
        kept--;
    }
    memcpy(into, text, kept);
    into[kept] = '\0';
    if (kept < size) {
        kept = size_before_cut_url(into, kept);
        memcpy(into + kept, "...", 4);
    }
    scenario_mask_urls(into, kept);
    return kept;
}

// The end of the first word that a secret may follow; NULL if there is none.
static const char *secret_end(const char *text, size_t size)
{
    static const char *const words[] = {"pwd=", "passwd", "bearer ", "authorization:", ":thin:"};
    const char *end = scenario_secret_end(text, size);

    for (size_t at = 0; at < size && (end == NULL || text + at < end); at++) {
        for (size_t i = 0; i < UTIL_COUNT(words); i++) {
            if (tolower((unsigned char)text[at]) == words[i][0] &&
                strncasecmp(text + at, words[i], strlen(words[i])) == 0) {
                return text + at + strlen(words[i]);
            }
        }
    }
    return end;
}

static void hide_from(char *text, const char *end)
{
    if (end != NULL && *end != '\0') {
        memcpy(text + (end - text), " ***", sizeof " ***");
    }
}

void log_copy_message(char *into, size_t capacity, const char *text, size_t size)
{
    size_t kept = copy_masked(into, capacity, text, size);
    size_t class = strspn(into, CLASS_CHARACTERS); // such as InvalidTokenException

    class = class <= kept && (into[class] == ':' || into[class] == '\0') ? class : 0;
    hide_from(into, secret_end(into + class, kept - class));
}

void log_copy_name(char *into, size_t capacity, const char *text, size_t size)
{
    size_t kept = copy_masked(into, capacity, text, size);
    const char *end = secret_end(into, kept);

    // A name can be a whole SQL statement, with the options of its tables.
    hide_from(into, end != NULL && strchr(end - 1, '=') != NULL ? end : NULL);
}

// --- traces --------------------------------------------------------------------------------------

bool log_failure_loses_worker(enum log_failure kind)
{
    return kind == LOG_FAILURE_WORKER_LOST || kind == LOG_FAILURE_DISK_EVICTION ||
           kind == LOG_FAILURE_VIRTUAL_MEMORY || kind == LOG_FAILURE_CONTAINER_MEMORY;
}

static bool is_yarn_report(const char *message)
{
    return strstr(message, "Container container_") != NULL &&
           (strstr(message, " marked as failed") != NULL ||
            strstr(message, "Diagnostics:") != NULL);
}

static bool is_timeout(const char *message)
{
    return strstr(message, "onnection timed out") != NULL ||
           strstr(message, "ConnectTimeoutException") != NULL;
}

static bool is_transport(const char *message)
{
    return strstr(message, "LocalTransportException") != NULL ||
           strstr(message, "RemoteTransportException") != NULL;
}

// Why a TaskExecutor gave up its JobManager, whose process also runs the ResourceManager.
static enum log_failure jobmanager_loss_of(const char *message)
{
    static const struct {
        enum log_failure kind;
        const char *text, *later_text;
    } rows[] = {
        {LOG_FAILURE_LEADER_CHANGED, "Job leader for job id ", " lost leadership"},
        {LOG_FAILURE_LEADER_CHANGED, "Found new job leader for job id ", ""},
        {LOG_FAILURE_JOBMANAGER_SILENT, "The heartbeat of JobManager with id ", " timed out"},
        {LOG_FAILURE_JOBMANAGER_SILENT, "TaskManagerException: The heartbeat of ResourceManager",
         " timed out"},
        {LOG_FAILURE_JOBMANAGER_UNREACHABLE, "TaskManagerException: JobManager with id ",
         " is no longer reachable"},
        {LOG_FAILURE_JOBMANAGER_UNREACHABLE, "TaskManagerException: ResourceManager with id ",
         " is no longer reachable"},
        {LOG_FAILURE_DISCONNECTED, "Disconnect from JobManager responsible for ", ""},
    };

    for (size_t i = 0; i < UTIL_COUNT(rows); i++) {
        const char *at = strstr(message, rows[i].text);

        if (at != NULL && strstr(at, rows[i].later_text) != NULL) {
            return rows[i].kind;
        }
    }
    return LOG_FAILURE_EXCEPTION;
}

static bool is_worker_unreachable(const char *message)
{
    if (strstr(message, "is no longer reachable") != NULL) {
        return strstr(message, "JobManager with id") == NULL &&
               strstr(message, "ResourceManager with id") == NULL;
    }
    return strstr(message, "RecipientUnreachableException") != NULL &&
           strstr(message, "/user/rpc/taskmanager") != NULL;
}

enum log_failure log_failure_of(const char *message)
{
    // The first row that matches counts.
    static const struct {
        enum log_failure kind;
        const char *text;
    } rows[] = {
        {LOG_FAILURE_HEAP, "OutOfMemoryError: Java heap space"},
        {LOG_FAILURE_HEAP, "OutOfMemoryError: GC overhead limit exceeded"},
        {LOG_FAILURE_METASPACE, "OutOfMemoryError: Metaspace"},
        {LOG_FAILURE_DIRECT_MEMORY, "OutOfMemoryError: Direct buffer memory"},
        {LOG_FAILURE_DIRECT_MEMORY, "OutOfMemoryError: Cannot reserve"},
        {LOG_FAILURE_DIRECT_MEMORY, "OutOfDirectMemoryError"},
        {LOG_FAILURE_OTHER_MEMORY, "java.lang.OutOfMemoryError"},
        {LOG_FAILURE_CONTAINER_MEMORY, "OOMKilled"},
        {LOG_FAILURE_CONTAINER_MEMORY, "beyond physical memory limits"},
        {LOG_FAILURE_CONTAINER_MEMORY, "beyond the 'PHYSICAL' memory limit"},
        {LOG_FAILURE_CONTAINER_MEMORY, "Exit code:-104"},
        {LOG_FAILURE_VIRTUAL_MEMORY, "beyond virtual memory limits"},
        {LOG_FAILURE_VIRTUAL_MEMORY, "beyond the 'VIRTUAL' memory limit"},
        {LOG_FAILURE_VIRTUAL_MEMORY, "Exit code:-103"},
        {LOG_FAILURE_DISK_EVICTION, "low on resource: ephemeral-storage"},
        {LOG_FAILURE_DISK_EVICTION, "Usage of EmptyDir volume"},
        {LOG_FAILURE_DISK_EVICTION, "ephemeral local storage usage exceeds"},
        {LOG_FAILURE_DISK_EVICTION, "exceeded its local ephemeral storage limit"},
        {LOG_FAILURE_SHUFFLE_SERVICE, CELEBORN "common.exception."},
        {LOG_FAILURE_DISK_FULL, "No space left on device"},
        {LOG_FAILURE_NETWORK_BUFFERS, "Insufficient number of network buffers"},
        {LOG_FAILURE_SOURCE_EVENT, "implement SupportsHandleExecutionAttemptSourceEvent"},
        {LOG_FAILURE_RECOVERY, "Recover failed from JM failover"},
        {LOG_FAILURE_WORKER_LOST, "The TaskExecutor is shutting down"},
        {LOG_FAILURE_WORKER_LOST, "The TaskManager is shutting down"},
        {LOG_FAILURE_WORKER_LOST, "eartbeat of TaskManager with id"},
        {LOG_FAILURE_WORKER_LOST, "JobMasterException: TaskManager with id"},
        {LOG_FAILURE_WORKER_LOST, "ResourceManagerException: TaskManager with id"},
        {LOG_FAILURE_WORKER_LOST, "Connection unexpectedly closed by remote task manager"},
        {LOG_FAILURE_WORKER_LOST, "Lost connection to task manager"},
        {LOG_FAILURE_WORKER_LOST, "Connecting to remote task manager"},
        {LOG_FAILURE_WORKER_LOST, "PartitionConnectionException"},
        {LOG_FAILURE_WORKER_LOST, "Pod terminated, container termination statuses"},
        {LOG_FAILURE_WORKER_LOST, "Container released on a *lost* node"},
        {LOG_FAILURE_WORKER_LOST, "Container preempted by scheduler"},
        {LOG_FAILURE_WORKER_LOST, "Container killed on request"},
        {LOG_FAILURE_NO_ANSWER, "not responding after a rpcTimeout"},
        {LOG_FAILURE_NO_ANSWER, "Invocation of [RemoteRpcInvocation(TaskExecutor"},
        {LOG_FAILURE_JOBMANAGER_SLOW, "Invocation of [RemoteRpcInvocation(JobMaster"},
        {LOG_FAILURE_SUBTASK_GONE, "is unexpectedly no longer running on task executor"},
        {LOG_FAILURE_SUBTASK_GONE, "from an OperatorCoordinator to a task was lost"},
        {LOG_FAILURE_NO_SLOTS, "NoResourceAvailableException"},
        {LOG_FAILURE_NO_SLOTS, "slot request timed out"},
        {LOG_FAILURE_NO_SLOTS, "Slot request bulk is not fulfillable"},
        {LOG_FAILURE_PARTITION_LOST, "PartitionNotFoundException"},
    };

    for (size_t i = 0; i < UTIL_COUNT(rows); i++) {
        if (strstr(message, rows[i].text) != NULL) {
            return rows[i].kind;
        }
    }
    if (is_yarn_report(message) || (is_transport(message) && is_timeout(message)) ||
        is_worker_unreachable(message)) {
        return LOG_FAILURE_WORKER_LOST;
    }
    return jobmanager_loss_of(message);
}

static bool contains_any(const char *text, const char *const *parts, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (strstr(text, parts[i]) != NULL) {
            return true;
        }
    }
    return false;
}

// Only Flink's wrappers and frames show which storage it was: main() can fail on a job's input.
static void note_storage(struct log_trace *trace, const char *line)
{
    static const char *const accesses[] = {"from JobResultStore", "finished in JobResultStore",
                                           "the retrieved state handle is broken",
                                           ".FileSystemJobResultStore.", ".FileSystemBlobStore."};
    const char *end = strstr(line, " couldn't be marked as pre-cleanup finished");

    trace->uses_storage = trace->uses_storage || contains_any(line, accesses, UTIL_COUNT(accesses));
    if (end != NULL && end - line >= 32) {
        memcpy(trace->unsaved_job, end - 32, 32);
    }
}

enum log_storage log_storage_of(const struct log_trace *trace)
{
    // Every file system has its own exceptions, so this lists the root causes that are no outage:
    // errors of the JVM, bugs, cut traces, wrong settings, upgrades and deleted files.
    static const char *const others[] = {"java.lang.",
                                         "java.util.",
                                         "org.apache.flink.util.",
                                         "UnsupportedFileSystemScheme",
                                         "InvalidClassException",
                                         "No such file",
                                         "does not exist"};

    if (trace != NULL && strstr(trace->exception, "JobResultStore isn't accessible") != NULL) {
        return LOG_STORAGE_UNAVAILABLE; // a mounted file system reports no exception of its own
    }
    if (trace == NULL || !trace->uses_storage ||
        contains_any(trace->exception, others, UTIL_COUNT(others))) {
        return LOG_STORAGE_UNRELATED;
    }
    if (trace->unsaved_job[0] != '\0') {
        return LOG_STORAGE_RESULT_UNWRITTEN;
    }
    // Jackson's word for a file that is empty or cut.
    return strstr(trace->exception, "end-of-input") != NULL ? LOG_STORAGE_RESULT_DAMAGED
                                                            : LOG_STORAGE_UNAVAILABLE;
}

// Whether the text begins with a qualified class name that a message or nothing follows.
static bool is_exception(const char *text)
{
    size_t size = strspn(text, CLASS_CHARACTERS);
    size_t last = size;

    while (last > 0 && text[last - 1] != '.') {
        last--;
    }
    return islower((unsigned char)text[0]) != 0 && last > 0 &&
           isupper((unsigned char)text[last]) != 0 &&
           (text[size] == ':' || text[size] == '\0' || text[size] == '\r');
}

bool log_trace_is_header(const char *line)
{
    return strncmp(line, CAUSED_BY, strlen(CAUSED_BY)) == 0 || is_exception(line);
}

bool log_trace_is_stamped(const char *line)
{
    const char *text = line + strcspn(line, " ");

    text += *text == ' ' ? 1 : 0;
    size_t indent = strspn(text, " \t");
    return log_trace_is_header(text) || text[0] == '\t' ||
           (indent > 0 && (strncmp(text + indent, "at ", 3) == 0 || text[indent] == '.'));
}

// The exception that a line names, behind the prefix of a log collector; NULL if there is none.
static const char *find_exception(const struct log_trace *trace, const char *line)
{
    const char *cause = strstr(line, CAUSED_BY);

    if (trace->has_header) {
        bool is_nested = trace->in_suppressed && cause != NULL && cause > line && cause[-1] == '\t';
        return cause != NULL && !is_nested ? cause + strlen(CAUSED_BY) : NULL;
    }
    for (const char *word = line; *word != '\0'; word += strspn(word, " \t")) {
        if (is_exception(word)) {
            return word;
        }
        word += strcspn(word, " \t");
    }
    return cause != NULL ? cause + strlen(CAUSED_BY) : NULL;
}

// The first frame of an exception shows who created it.
static void note_origin(struct log_trace *trace, const char *frame)
{
    static const char *const jobmanager[] = {RUNTIME "executiongraph.", RUNTIME "jobmaster.",
                                             RUNTIME "resourcemanager.", RUNTIME "scheduler."};
    bool misses_data = strstr(trace->exception, "PartitionConnectionException") != NULL ||
                       trace->kind == LOG_FAILURE_PARTITION_LOST;

    for (size_t i = 0; i < UTIL_COUNT(jobmanager); i++) {
        trace->is_of_jobmanager = trace->is_of_jobmanager || util_starts_with(frame, jobmanager[i]);
    }
    if (misses_data && util_starts_with(frame, CELEBORN)) { // it uses Flink's exceptions
        trace->kind = LOG_FAILURE_SHUFFLE_SERVICE;
    } else if (trace->kind == LOG_FAILURE_EXCEPTION &&
               strstr(frame, "ActiveResourceManager.onWorkerTerminated(") != NULL) {
        trace->kind = LOG_FAILURE_WORKER_LOST;
    } else if (trace->kind == LOG_FAILURE_JOBMANAGER_SILENT &&
               util_starts_with(frame, RUNTIME "resourcemanager.")) {
        trace->kind = LOG_FAILURE_EXCEPTION; // the ResourceManager uses the TaskExecutor's words
    }
}

static void add_frame(struct log_trace *trace, const char *line)
{
    static const char *const platform[] = {"java.",
                                           "javax.",
                                           "jdk.",
                                           "sun.",
                                           "com.sun.",
                                           "scala.",
                                           "akka.",
                                           CELEBORN,
                                           "org.apache.flink.",
                                           "org.apache.pekko."};
    const char *at = strstr(line, "at ");

    if (at == NULL || trace->has_own_frame || trace->in_suppressed ||
        (at > line && at[-1] != '\t' && at[-1] != ' ')) {
        return;
    }
    const char *frame = at + 3;
    size_t method = strspn(frame, CLASS_CHARACTERS "/<>");
    if (frame[method] != '(' || frame[method + strcspn(frame + method, ")")] != ')') {
        return;
    }
    if (trace->in_message) {
        note_origin(trace, frame);
    }
    trace->in_message = false;
    for (size_t i = 0; i < UTIL_COUNT(platform); i++) {
        if (util_starts_with(frame, platform[i])) {
            return;
        }
    }
    log_copy_name(trace->frame, sizeof trace->frame, frame, strcspn(frame, ")") + 1);
    trace->has_own_frame = true;
}

static void take_kind(struct log_trace *trace, enum log_failure kind, const char *text,
                      uint64_t number)
{
    // The wrapper does not say why, so its root cause is the evidence.
    bool is_reason = trace->kind == LOG_FAILURE_DISCONNECTED && kind == LOG_FAILURE_EXCEPTION;

    if (kind >= trace->kind || is_reason) {
        trace->kind = is_reason ? trace->kind : kind;
        trace->line = number;
        log_copy_message(trace->exception, sizeof trace->exception, text, strcspn(text, "\r"));
    }
}

// A further line of a message counts only if it names an exhausted resource.
static void add_message(struct log_trace *trace, const char *line, uint64_t number)
{
    enum log_failure kind = log_failure_of(line);

    if (kind > LOG_FAILURE_RECOVERY) {
        take_kind(trace, kind, line + strspn(line, " \t"), number);
    }
}

void log_trace_add_report(struct log_trace *trace, const char *line, uint64_t number)
{
    trace->has_header = true;
    trace->in_message = true;
    trace->has_diagnostics = is_yarn_report(line);
    add_message(trace, line, number);
}

bool log_trace_continues(const struct log_trace *trace, const char *line)
{
    if (!trace->in_message || !trace->has_diagnostics) {
        return false;
    }
    // "[2026-03-09 01:31:58.110]Container killed on request"
    for (const char *at = strchr(line, ']'); at != NULL; at = strchr(at + 1, ']')) {
        if (at - line >= 24 && at[-24] == '[' && at[-4] == '.' &&
            isupper((unsigned char)at[1]) != 0 && islower((unsigned char)at[2]) != 0) {
            return true;
        }
    }
    return false;
}

void log_trace_add(struct log_trace *trace, const char *line, uint64_t number)
{
    const char *exception = find_exception(trace, line);

    if (exception != NULL || !trace->in_suppressed) {
        note_storage(trace, line);
    }
    if (exception == NULL) {
        trace->in_suppressed = trace->in_suppressed || strstr(line, "Suppressed: ") != NULL;
        add_frame(trace, line);
        if (trace->in_message && !trace->in_suppressed) {
            add_message(trace, line, number);
        }
        return;
    }
    const char *strategy = strstr(exception, SUPPRESSED_BY);

    trace->in_message = true;
    trace->is_of_jobmanager = false;
    trace->is_of_publication = trace->is_of_publication ||
                               strstr(exception, "Failed to finalize execution on master") != NULL;
    trace->names_jobmanager_memory =
        trace->names_jobmanager_memory || strstr(exception, "'jobmanager.memory.") != NULL;
    trace->has_diagnostics = is_yarn_report(exception);
    trace->is_of_transport = trace->is_of_transport || is_transport(exception);
    trace->has_timeout = trace->has_timeout || (trace->is_of_transport && is_timeout(exception));
    trace->has_header = true;
    trace->has_own_frame = false;
    trace->in_suppressed = false;
    if (strategy != NULL) { // it only wraps the failure
        strategy += strlen(SUPPRESSED_BY);
        log_copy_message(trace->strategy, sizeof trace->strategy, strategy,
                         strcspn(strategy, "\r"));
    } else {
        take_kind(trace, log_failure_of(exception), exception, number);
    }
}
