// SPDX-License-Identifier: GPL-3.0-or-later
//
// Responses as JSON documents. Internal to import/rest/.
#ifndef RECOUP_IMPORT_REST_RESPONSE_H
#define RECOUP_IMPORT_REST_RESPONSE_H

#include <jansson.h>

#include "import/rest/fetch.h"

#define REST_PATH_SIZE 128u

// Parses an answer. `*document` is NULL after a message, and otherwise to be released.
enum rest_status rest_parse(const struct rest_client *client, const char *base,
                            const struct rest_answer *answer, json_t **document);
// Requests and parses one path. `*document` is NULL unless the status is REST_OK, and REST_ABSENT
// has no message. If `archive` is not NULL, the response is appended as an entry of it.
enum rest_status rest_get_document(const struct rest_client *client, const char *base,
                                   const char *path, json_t **document, struct util_text *archive);
// Appends an answer to an archive's list of entries, which is open.
void rest_archive_add(struct util_text *archive, const struct rest_answer *answer);
// Writes /jobs/ID followed by `rest` into `path`, and returns it.
const char *rest_job_path(char path[REST_PATH_SIZE], const struct rest_address *address,
                          const char *rest);

// These report a response that is not Flink's, and a job that the server does not have.
enum rest_status rest_complain_foreign(const struct rest_client *client, const char *base,
                                       const char *path);
enum rest_status rest_complain_no_job(const struct rest_client *client,
                                      const struct rest_address *address);

#endif
