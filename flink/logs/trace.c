// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "flink/logs/trace.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "util/secrets.h"

#define CAUSED_BY "Caused by: "
#define SUPPRESSED_BY "Recovery is suppressed by "
#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define CLASS_CHARACTERS LETTERS "0123456789_$."
#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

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
        for (size_t i = 0; i < COUNT(words); i++) {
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
        {LOG_FAILURE_DISK_FULL, "No space left on device"},
        {LOG_FAILURE_NETWORK_BUFFERS, "Insufficient number of network buffers"},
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
        {LOG_FAILURE_NO_SLOTS, "NoResourceAvailableException"},
        {LOG_FAILURE_NO_SLOTS, "slot request timed out"},
        {LOG_FAILURE_NO_SLOTS, "Slot request bulk is not fulfillable"},
        {LOG_FAILURE_PARTITION_LOST, "PartitionNotFoundException"},
    };

    for (size_t i = 0; i < COUNT(rows); i++) {
        if (strstr(message, rows[i].text) != NULL) {
            return rows[i].kind;
        }
    }
    bool is_unreachable = strstr(message, "is no longer reachable") != NULL ||
                          (strstr(message, "RecipientUnreachableException") != NULL &&
                           strstr(message, "/user/rpc/taskmanager") != NULL);
    return is_unreachable && strstr(message, "JobManager with id") == NULL ? LOG_FAILURE_WORKER_LOST
                                                                           : LOG_FAILURE_EXCEPTION;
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

static void add_frame(struct log_trace *trace, const char *line)
{
    static const char *const platform[] = {"java.",
                                           "javax.",
                                           "jdk.",
                                           "sun.",
                                           "com.sun.",
                                           "scala.",
                                           "akka.",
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
    for (size_t i = 0; i < COUNT(platform); i++) {
        if (strncmp(frame, platform[i], strlen(platform[i])) == 0) {
            return;
        }
    }
    log_copy_name(trace->frame, sizeof trace->frame, frame, strcspn(frame, ")") + 1);
    trace->has_own_frame = true;
}

void log_trace_add(struct log_trace *trace, const char *line, uint64_t number)
{
    const char *exception = find_exception(trace, line);

    if (exception == NULL) {
        trace->in_suppressed = trace->in_suppressed || strstr(line, "Suppressed: ") != NULL;
        add_frame(trace, line);
        return;
    }
    const char *strategy = strstr(exception, SUPPRESSED_BY);
    enum log_failure kind = log_failure_of(exception);

    trace->has_header = true;
    trace->has_own_frame = false;
    trace->in_suppressed = false;
    if (strategy != NULL) { // it only wraps the failure
        strategy += strlen(SUPPRESSED_BY);
        log_copy_message(trace->strategy, sizeof trace->strategy, strategy,
                         strcspn(strategy, "\r"));
    } else if (kind >= trace->kind) {
        trace->kind = kind;
        trace->line = number;
        log_copy_message(trace->exception, sizeof trace->exception, exception,
                         strcspn(exception, "\r"));
    }
}
