// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a file is, from what stands in it: its name says nothing.
#include <string.h>

#include "import/folder.h"
#include "import/import.h"
#include "import/read.h"
#include "loader/outline.h"
#include "loader/scenario.h"
#include "util/shown.h"

#define HEAD_BYTES 4096u

const char *import_kind_text(enum import_kind kind)
{
    static const char *const texts[] = {
        [IMPORT_UNKNOWN] = "not a recorded job",
        [IMPORT_OTHER] = "not a recorded job",
        [IMPORT_FLINK_ARCHIVE] = "a Flink history server archive",
        [IMPORT_FLINK_JOB] = "a job from Flink's REST API",
        [IMPORT_FLINK_VERTEX] = "a vertex of a job from Flink's REST API",
        [IMPORT_SPARK] = "a Spark event log",
        [IMPORT_WFCOMMONS] = "a WfCommons workflow",
        [IMPORT_TASKS_TABLE] = "a table of tasks",
        [IMPORT_STAGES_TABLE] = "a table of stages",
    };

    return texts[kind];
}

void import_complain(struct util_text *errors, const struct import_place *place, const char *format,
                     ...)
{
    struct scenario_message message = {.file = place->path,
                                       .line = (uint32_t)place->line,
                                       .column = (uint32_t)place->column};
    struct util_text text;
    va_list arguments;

    if (errors == NULL) {
        return;
    }
    util_text_init(&text);
    va_start(arguments, format);
    util_text_arguments(&text, format, arguments);
    va_end(arguments);
    message.text = util_text_string(&text);
    run_print_message(errors, &message, NULL);
    util_text_release(&text);
}

void import_complain_json(struct util_text *errors, const struct import_place *place,
                          const struct import_json *json)
{
    import_complain(errors, place, "%s", json->problem);
}

void import_complain_input(struct util_text *errors, const char *path,
                           const struct util_input *input)
{
    import_complain(errors, &(struct import_place){path, 0, 0}, "%s", input->problem);
}

void import_complain_job(struct util_text *errors, const char *path, const struct import_job *job)
{
    import_complain(errors, &(struct import_place){path, 0, 0}, "%s", job->limit);
}

static json_t *read_json(struct util_input *input, const char *path, struct util_text *errors)
{
    struct import_json json = {0};
    json_t *document = import_json_read(&json, input);

    if (document == NULL) {
        import_complain_json(errors, &(struct import_place){path, json.line, json.column}, &json);
    }
    return document;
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

bool import_begins_as_record(const char *path)
{
    struct util_input input;
    char head[HEAD_BYTES + 1] = {0};

    if (util_input_open(&input, path)) {
        (void)util_input_read(&input, head, sizeof head - 1);
    }
    util_input_close(&input);
    if (begins(head, "{\"archive\":") || begins(head, "{\"jid\":")) {
        return true;
    }
    if (begins(head, "{") || !import_table_complain(path, head, NULL)) {
        return false;
    }
    // A scenario's text may list the same words.
    struct scenario_outline outline;

    scenario_outline_read(&outline, path);
    bool is_table = outline.kind == SCENARIO_FILE_OTHER;

    scenario_outline_release(&outline);
    return is_table;
}

// What a file that is no recorded job is instead, as far as another command takes it.
static const char *say_other(const char *head, size_t size)
{
    static const struct {
        const char *begin, *say;
    } answers[] = {
        {"{\"errors\":", "this is an error response from Flink's REST API; request /jobs/ID again"},
        {"{\"jobs\":", "this is a list of jobs; request /jobs/ID for one of them"},
        {"{\"jid\":", "this is only part of a job's details; request /jobs/ID"},
        {"{\"plan\":", "this is a job's plan; request /jobs/ID instead"},
        {"{\"root-exception\":", "these are a job's exceptions; request /jobs/ID instead"},
        {"[{\"key\":", "this is a Flink configuration; check it with `recoup lint`"},
    };
    bool java = size > 16 && (memcmp(head + 8, "\xac\xed\0\5", 4) == 0 ||
                              memcmp(head + 12, "\xac\xed\0\5", 4) == 0);

    for (size_t i = 0; i < sizeof(answers) / sizeof(answers[0]); i++) {
        if (begins(head, answers[i].begin)) {
            return answers[i].say;
        }
    }
    return java ? "this is part of Flink's event log; read its folder with `recoup store verify`"
           : strstr(head, "org.apache.flink.") != NULL
               ? "this looks like a Flink log; analyse it with `recoup postmortem`"
               : "this is not a recorded job; `recoup import --help` lists the supported formats";
}

static enum import_kind recognise(struct util_input *input, const char *path, json_t **json,
                                  struct util_text *errors)
{
    char head[HEAD_BYTES + 1];
    size_t size = 0;
    const char *start = util_input_peek(input, HEAD_BYTES, &size);
    const char *foreign = util_input_foreign(start, size);
    enum import_kind kind;
    char first;

    if (size == 0 && input->problem != NULL) {
        import_complain_input(errors, path, input);
        return IMPORT_UNKNOWN;
    }
    if (foreign != NULL) {
        import_complain(errors, &(struct import_place){path, 0, 0}, "%s", foreign);
        return IMPORT_UNKNOWN;
    }
    size = size < HEAD_BYTES ? size : HEAD_BYTES;
    memcpy(head, start, size);
    head[size] = '\0';
    first = head[strspn(head, " \t\r\n")];
    kind = begins(head, "{\"Event\":\"") ? IMPORT_SPARK
           : first == '{' || first == '['  ? IMPORT_OTHER
                                           : import_table_kind(head);
    if (kind == IMPORT_OTHER && (first == '{' || first == '[')) {
        *json = read_json(input, path, errors);
        if (*json == NULL) {
            return IMPORT_UNKNOWN;
        }
        kind = kind_of_json(*json);
    }
    if (kind == IMPORT_OTHER && (*json != NULL || !import_table_complain(path, head, errors))) {
        const char *what = size > 0      ? say_other(head, size)
                           : input->torn ? "the compressed data ends before any text"
                                         : "the file is empty";

        import_complain(errors, &(struct import_place){path, 0, 0}, "%s", what);
    }
    return size == 0 ? IMPORT_UNKNOWN : kind;
}

static bool is_spark_folder(const char *path)
{
    struct import_parts parts;
    bool found = import_parts_find(&parts, path);

    import_parts_release(&parts);
    return found;
}

enum import_kind import_recognise(const char *path, json_t **json, struct util_text *errors)
{
    struct util_input input;
    enum import_kind kind = IMPORT_UNKNOWN;

    *json = NULL;
    if (util_input_open(&input, path)) {
        kind = recognise(&input, path, json, errors);
    } else if (input.error == UTIL_INPUT_FOLDER && is_spark_folder(path)) {
        kind = IMPORT_SPARK;
    } else {
        import_complain_input(errors, path, &input);
    }
    util_input_close(&input);
    if (kind <= IMPORT_OTHER) {
        json_decref(*json);
        *json = NULL;
    }
    return kind;
}

enum import_kind import_recognise_fetched(const char *url, const struct util_text *archive,
                                          json_t **json, struct util_text *errors)
{
    struct import_json parser = {0};

    *json = import_json_parse(&parser, archive->data, archive->size, 0);
    if (*json == NULL) {
        import_complain_json(errors, &(struct import_place){url, 0, 0}, &parser);
    }
    return *json != NULL ? IMPORT_FLINK_ARCHIVE : IMPORT_UNKNOWN;
}

const char *import_what(const char *path)
{
    struct util_text room = {0};
    json_t *json;
    enum import_kind kind = import_recognise(import_resolve(path, &room), &json, NULL);

    util_text_release(&room);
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
