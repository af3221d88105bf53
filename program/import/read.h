// SPDX-License-Identifier: GPL-3.0-or-later
//
// The readers of recorded jobs, a file each, and what they share.
#ifndef RECOUP_IMPORT_READ_H
#define RECOUP_IMPORT_READ_H

#include "import/document.h"
#include "import/job.h"
#include "util/input/input.h"
#include "util/text.h"

// A place in a file that a user named.
struct import_place {
    const char *path;
    uint64_t line, column; // from 1; 0: the whole file
};

// Appends a message. It has no excerpt, because records contain SQL and secrets.
void import_complain(struct util_text *errors, const struct import_place *place, const char *format,
                     ...) __attribute__((format(printf, 3, 4)));

// These report a problem of the parser, the input or the job.
void import_complain_json(struct util_text *errors, const struct import_place *place,
                          const struct import_json *json);
void import_complain_input(struct util_text *errors, const char *path,
                           const struct util_input *input);
void import_complain_job(struct util_text *errors, const char *path, const struct import_job *job);

// Whether the file begins like an archive, a REST response of Flink or a table, even if it is
// damaged.
bool import_begins_as_record(const char *path);
// The kind of table whose header is in `head`; IMPORT_OTHER if there is none.
enum import_kind import_table_kind(const char *head);
// If `head` has no such kind but begins a table, reports what its header lacks and returns true.
// `errors` may be NULL.
bool import_table_complain(const char *path, const char *head, struct util_text *errors);

// What a file is, by its content. `json` gets the document of a JSON file, to be released by
// json_decref, and NULL for the others. IMPORT_UNKNOWN and IMPORT_OTHER come after a message;
// `errors` may be NULL.
enum import_kind import_recognise(const char *path, json_t **json, struct util_text *errors);
// The same for a job that was fetched, which is an archive.
enum import_kind import_recognise_fetched(const char *url, const struct util_text *archive,
                                          json_t **json, struct util_text *errors);
// "a history-server archive of Flink".
const char *import_kind_text(enum import_kind kind);

// Each reads one job. False after a message, or when the job has failed at a limit.
bool import_read_flink(struct import_job *job, json_t *const *documents, uint32_t count);
bool import_read_spark(struct import_job *job, const char *path, struct util_text *errors);
bool import_read_workflow(struct import_job *job, const char *path, const json_t *document,
                          struct util_text *errors);
// `stages` may be NULL: then what reads what is told by the times.
bool import_read_tables(struct import_job *job, const char *tasks, const char *stages,
                        struct util_text *errors);

// The documents of Flink's REST API in a history-server archive that tell of stages and subtasks;
// `documents` from malloc, with `*count` references. False after a message.
bool import_open_archive(const char *path, const json_t *archive, json_t ***documents,
                         uint32_t *count, struct util_text *errors);

// Values of JSON objects; absent ones and those of another type are `fallback`.
int64_t import_integer(const json_t *object, const char *key, int64_t fallback);
const char *import_string(const json_t *object, const char *key); // "" where absent
// Milliseconds as ns; IMPORT_TIME_UNKNOWN where absent, negative or beyond the year 2262.
int64_t import_time(const json_t *object, const char *key);
int64_t import_ms(int64_t ms);

#endif
