// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/postmortem/logs/entry.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "import/document.h"

#define CAUSES_MAX 16   // of an exception that are written one in the other
#define OBJECTS_MAX 32u // of an entry in which a name is looked for

// The first member that has one of these names; NULL: none.
static json_t *member(const json_t *object, const char *const *names)
{
    for (; *names != NULL; names++) {
        json_t *found = json_object_get(object, *names);

        if (found != NULL) {
            return found;
        }
    }
    return NULL;
}

static json_t *message_of(const json_t *object)
{
    static const char *const names[] = {"message", "msg",         "log",          "MESSAGE",
                                        "line",    "textPayload", "full_message", "@message",
                                        NULL};

    for (size_t i = 0; names[i] != NULL; i++) {
        json_t *found = json_object_get(object, names[i]);

        if (json_is_string(found)) {
            return found;
        }
    }
    return NULL;
}

// The time as log_time_read takes it: a date as it stands, or milliseconds since 1970.
static bool put_time(struct util_text *text, const json_t *object)
{
    static const char *const names[] = {"@timestamp", "timestamp", "time", "timeMillis", "instant",
                                        "ts",         "date",      NULL};
    const json_t *time = member(object, names);
    const json_t *second = json_object_get(time, "epochSecond");
    double number = json_number_value(time);
    int64_t ms;

    if (json_is_string(time)) {
        util_text_format(text, "%s ", json_string_value(time));
        return true;
    }
    if (second != NULL) {
        ms = (int64_t)json_integer_value(second) * 1000 +
             (int64_t)json_integer_value(json_object_get(time, "nanoOfSecond")) / 1000000;
    } else if (number > 1e9 && number < 1e14) { // seconds are below 1e11 for three thousand years
        ms = (int64_t)(number < 1e11 ? number * 1000 : number);
    } else {
        return false;
    }
    util_text_format(text, "%013" PRId64 " ", ms);
    return true;
}

static bool is_trace(const char *text)
{
    return strstr(text, "Exception: ") != NULL || strstr(text, "Error: ") != NULL ||
           strstr(text, "\n\tat ") != NULL;
}

// An exception: its text as one member, or its name and message and those of its causes.
static void put_exception(struct util_text *text, const json_t *value)
{
    for (uint32_t i = 0; i < CAUSES_MAX && json_is_object(value); i++) {
        const char *name = json_string_value(json_object_get(value, "name"));
        const char *message = json_string_value(json_object_get(value, "message"));
        const char *key;
        json_t *part;

        if (name != NULL && (message != NULL || i > 0)) {
            util_text_format(text, "\n%s%s: %s", i > 0 ? "Caused by: " : "", name,
                             message != NULL ? message : "");
        }
        json_object_foreach((json_t *)value, key, part) {
            if (json_is_string(part) && is_trace(json_string_value(part))) {
                util_text_format(text, "\n%s", json_string_value(part));
            }
        }
        value = json_object_get(value, "cause");
    }
}

// The object with the message: this one, or what a search put around it ("_source").
static const json_t *entry_of(json_t *object)
{
    const char *key;
    json_t *value;

    if (message_of(object) != NULL) {
        return object;
    }
    json_object_foreach(object, key, value) {
        if (json_is_object(value) && message_of(value) != NULL) {
            return value;
        }
    }
    return NULL;
}

static bool put_entry(struct util_text *text, json_t *object)
{
    const json_t *entry = entry_of(object);
    const json_t *message = entry == NULL ? NULL : message_of(entry);
    const char *key;
    json_t *value;

    if (message == NULL) {
        return false;
    }
    if (!put_time(text, entry)) {
        (void)put_time(text, object);
    }
    util_text_add(text, json_string_value(message));
    json_object_foreach((json_t *)entry, key, value) {
        const char *string = json_string_value(value);

        if (string != NULL && value != message && is_trace(string)) {
            util_text_format(text, "\n%s", string);
        }
        put_exception(text, value);
    }
    return true;
}

// --- whose it is ---------------------------------------------------------------------------------

// A name as text, or as the member of an object: {"pod": {"name": "jobmanager-0"}}.
static const char *name_in(const json_t *object, const char *key)
{
    const json_t *value = json_object_get(object, key);

    return json_string_value(json_is_object(value) ? json_object_get(value, "name") : value);
}

// Adds the objects within `objects[from]`, as far as there is room. Returns how many there are.
static uint32_t add_inner(json_t *objects[OBJECTS_MAX], uint32_t from, uint32_t n)
{
    const char *key;
    json_t *value;

    json_object_foreach(objects[from], key, value) {
        if (json_is_object(value) && n < OBJECTS_MAX) {
            objects[n++] = value;
        }
    }
    return n;
}

static void find_source(char source[LOG_SOURCE_SIZE], json_t *entry)
{
    static const char *const names[] = {
        "pod_name",       "kubernetes.pod_name", "kubernetes.pod.name", "k8s.pod.name", "pod",
        "container_name", "hostname",            "host.name",           "host",
        "logStreamName",  "@logStream",          "logStream"};
    json_t *objects[OBJECTS_MAX] = {entry};
    uint32_t n = 1;

    for (uint32_t i = 0; i < n; i++) {
        n = add_inner(objects, i, n);
    }
    for (size_t k = 0; k < sizeof names / sizeof names[0]; k++) {
        for (uint32_t i = 0; i < n; i++) {
            const char *name = name_in(objects[i], names[k]);

            if (name != NULL) {
                (void)snprintf(source, LOG_SOURCE_SIZE, "%s", name);
                return;
            }
        }
    }
}

bool log_entry_read(struct util_text *text, char source[LOG_SOURCE_SIZE], const char *line,
                    size_t size)
{
    struct import_json json = {0};
    json_t *object = import_json_parse(&json, line, size, JSON_DISABLE_EOF_CHECK);
    bool good = json_is_object(object) && put_entry(text, object);

    if (good) {
        find_source(source, object);
    }
    json_decref(object);
    return good;
}
