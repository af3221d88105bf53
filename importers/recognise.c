// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a file is, from what stands in it: its name says nothing.
#include <stdlib.h>
#include <string.h>

#include "importers/import.h"
#include "importers/read.h"
#include "scenarios/loader/scenario.h"
#include "util/shown.h"

#define HEAD_BYTES 4096u
#define SOURCE_BYTES_MAX 4096u // of a line that is shown

const char *import_kind_text(enum import_kind kind)
{
    static const char *const texts[] = {
        [IMPORT_UNKNOWN] = "no recorded job",
        [IMPORT_OTHER] = "no recorded job",
        [IMPORT_FLINK_ARCHIVE] = "an archive of Flink's history server",
        [IMPORT_FLINK_JOB] = "a job from Flink's REST API",
        [IMPORT_FLINK_VERTEX] = "a vertex of a job from Flink's REST API",
        [IMPORT_SPARK] = "an event log of Spark",
        [IMPORT_WFCOMMONS] = "a workflow of WfCommons",
        [IMPORT_TASKS_TABLE] = "a table of tasks",
        [IMPORT_STAGES_TABLE] = "a table of stages",
    };

    return texts[kind];
}

// The line of the file, if it is short; it stays valid until the input is closed.
static const char *line_of(struct util_input *input, const struct import_place *place)
{
    char *line = NULL;
    size_t size = 0;

    if (place->line == 0 || !util_input_open(input, place->path)) {
        return NULL;
    }
    while (input->line < place->line) {
        if (!util_input_line(input, &line, &size)) {
            return NULL;
        }
    }
    return size <= SOURCE_BYTES_MAX ? line : NULL;
}

void import_complain(struct results_text *errors, const struct import_place *place,
                     const char *format, ...)
{
    struct scenario_message message = {.file = place->path,
                                       .line = (uint32_t)place->line,
                                       .column = (uint32_t)place->column};
    struct util_input input = {.fd = -1};
    struct results_text text;
    va_list arguments;

    if (errors == NULL) {
        return;
    }
    results_text_init(&text);
    va_start(arguments, format);
    results_text_arguments(&text, format, arguments);
    va_end(arguments);
    message.text = results_text_string(&text);
    message.source = line_of(&input, place);
    results_message(errors, &message, NULL);
    util_input_close(&input);
    results_text_release(&text);
}

static size_t give_json(void *into, size_t size, void *input)
{
    return util_input_read(input, into, size);
}

static json_t *read_json(struct util_input *input, const char *path, struct results_text *errors)
{
    json_error_t error;
    json_t *json = json_load_callback(give_json, input, 0, &error);

    if (json != NULL && input->problem == NULL) {
        return json;
    }
    json_decref(json);
    if (input->problem != NULL) {
        import_complain(errors, &(struct import_place){path, 0, 0}, "%s", input->problem);
    } else {
        struct import_place place = {path, error.line > 0 ? (uint64_t)error.line : 0,
                                     error.column > 0 ? (uint64_t)error.column : 1};

        import_complain(errors, &place, "no valid JSON: %s", error.text);
    }
    return NULL;
}

static bool has(const json_t *object, const char *key)
{
    return json_object_get(object, key) != NULL;
}

static enum import_kind kind_of_json(const json_t *json)
{
    if (json_is_array(json_object_get(json, "archive"))) {
        return IMPORT_FLINK_ARCHIVE;
    }
    if (has(json, "jid") && json_is_array(json_object_get(json, "vertices"))) {
        return IMPORT_FLINK_JOB;
    }
    if (has(json, "id") && (json_is_array(json_object_get(json, "subtasks")) ||
                            json_is_array(json_object_get(json, "taskmanagers")))) {
        return IMPORT_FLINK_VERTEX;
    }
    return json_is_object(json_object_get(json, "workflow")) ? IMPORT_WFCOMMONS : IMPORT_OTHER;
}

// Whether the first line of a table has a column of this name.
static bool has_column(const char *head, const char *name)
{
    size_t size = strlen(name);
    size_t end = strcspn(head, "\r\n");

    for (const char *at = strstr(head, name); at != NULL && (size_t)(at - head) < end;
         at = strstr(at + 1, name)) {
        bool begins = at == head || strchr(",\" ", at[-1]) != NULL;
        bool ends = strchr(",\" \r\n", at[size]) != NULL;

        if (begins && ends) {
            return true;
        }
    }
    return false;
}

static enum import_kind kind_of_head(const char *head)
{
    if (strncmp(head, "{\"Event\":\"SparkListener", 23) == 0) {
        return IMPORT_SPARK;
    }
    if (has_column(head, "stage") && has_column(head, "launch_ms")) {
        return IMPORT_TASKS_TABLE;
    }
    return has_column(head, "stage") && has_column(head, "parents") ? IMPORT_STAGES_TABLE
                                                                     : IMPORT_OTHER;
}

// Whether a text begins so, blanks aside: people keep answers as they come, or in a tidy form.
static bool begins(const char *head, const char *with)
{
    while (*with != '\0') {
        head += strspn(head, " \t\r\n");
        if (*head++ != *with++) {
            return false;
        }
    }
    return true;
}

// What a file that is no recorded job is instead, as far as another command takes it.
static const char *say_other(const char *head, size_t size)
{
    static const struct {
        const char *begin, *say;
    } answers[] = {
        {"{\"errors\":", "this is an error that Flink's REST API answered; ask again for /jobs/ID"},
        {"{\"jobs\":", "this is a list of jobs; ask Flink's REST API for /jobs/ID of one"},
        {"{\"jid\":", "this is a part of what Flink's REST API knows of a job; ask for /jobs/ID"},
        {"{\"plan\":", "this is a job's plan; ask Flink's REST API for /jobs/ID"},
        {"{\"root-exception\":", "these are a job's exceptions; ask Flink's REST API for /jobs/ID"},
        {"[{\"key\":", "this is a configuration of Flink; `recoup lint --config` reads it"},
    };
    bool java = size > 16 && (memcmp(head + 8, "\xac\xed\0\5", 4) == 0 ||
                              memcmp(head + 12, "\xac\xed\0\5", 4) == 0);

    for (size_t i = 0; i < sizeof(answers) / sizeof(answers[0]); i++) {
        if (begins(head, answers[i].begin)) {
            return answers[i].say;
        }
    }
    return java ? "this is of Flink's event log; `recoup store verify` reads its folder"
           : strstr(head, "org.apache.flink.") != NULL
               ? "this looks like a log of Flink's; `recoup postmortem` reads it"
               : "no recorded job that recoup knows; `recoup import --help` lists them";
}

static enum import_kind recognise(struct util_input *input, const char *path, json_t **json,
                                  struct results_text *errors)
{
    char head[HEAD_BYTES + 1];
    size_t size = 0;
    const char *start = util_input_peek(input, HEAD_BYTES, &size);
    const char *foreign = util_input_foreign(start, size);
    enum import_kind kind;
    char first;

    if (foreign != NULL) {
        import_complain(errors, &(struct import_place){path, 0, 0}, "%s", foreign);
        return IMPORT_UNKNOWN;
    }
    size = size < HEAD_BYTES ? size : HEAD_BYTES;
    memcpy(head, start, size);
    head[size] = '\0';
    first = head[strspn(head, " \t\r\n")];
    kind = kind_of_head(head);
    if (kind == IMPORT_OTHER && (first == '{' || first == '[')) {
        *json = read_json(input, path, errors);
        if (*json == NULL) {
            return IMPORT_UNKNOWN;
        }
        kind = kind_of_json(*json);
    }
    if (kind == IMPORT_OTHER) {
        const char *what = size > 0      ? say_other(head, size)
                           : input->torn ? "the compressed data ends before any text"
                                         : "the file is empty";

        import_complain(errors, &(struct import_place){path, 0, 0}, "%s", what);
    }
    return size == 0 ? IMPORT_UNKNOWN : kind;
}

enum import_kind import_recognise(const char *path, json_t **json, struct results_text *errors)
{
    struct util_input input;
    enum import_kind kind = IMPORT_UNKNOWN;

    *json = NULL;
    if (util_input_open(&input, path)) {
        kind = recognise(&input, path, json, errors);
    } else {
        import_complain(errors, &(struct import_place){path, 0, 0}, "%s", input.problem);
    }
    util_input_close(&input);
    if (kind <= IMPORT_OTHER) {
        json_decref(*json);
        *json = NULL;
    }
    return kind;
}

const char *results_import_what(const char *path)
{
    json_t *json;
    enum import_kind kind = import_recognise(path, &json, NULL);

    json_decref(json);
    return kind <= IMPORT_OTHER ? NULL : import_kind_text(kind);
}

int64_t import_integer(const json_t *object, const char *key, int64_t fallback)
{
    const json_t *value = json_object_get(object, key);

    if (json_is_real(value) && json_real_value(value) > -9e18 && json_real_value(value) < 9e18) {
        return (int64_t)json_real_value(value);
    }
    return json_is_integer(value) ? (int64_t)json_integer_value(value) : fallback;
}

const char *import_string(const json_t *object, const char *key)
{
    const char *value = json_string_value(json_object_get(object, key));

    return value != NULL ? value : "";
}

int64_t import_ms(int64_t ms)
{
    return ms < 0 || ms > INT64_MAX / 1000000 ? IMPORT_TIME_UNKNOWN : ms * 1000000;
}

int64_t import_time(const json_t *object, const char *key)
{
    return import_ms(import_integer(object, key, -1));
}
