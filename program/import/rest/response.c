// SPDX-License-Identifier: GPL-3.0-or-later
#include "import/rest/response.h"

#include <stdio.h>
#include <string.h>

#include "import/document.h"
#include "util/json.h"

enum rest_status rest_complain_foreign(const struct rest_client *client, const char *base,
                                       const char *path)
{
    return rest_complain(client, REST_REFUSED, base, path,
                         "this is not Flink's REST API; use the address of a JobManager or a "
                         "history server, with its path prefix");
}

enum rest_status rest_complain_no_job(const struct rest_client *client,
                                      const struct rest_address *address)
{
    char path[REST_PATH_SIZE];
    return rest_complain(client, REST_ABSENT, address->base, rest_job_path(path, address, ""),
                         "the job was not found (HTTP 404). Check the URL. A JobManager drops a "
                         "job when it restarts, or by default after 1 h; use a history server or "
                         "the job's archive then");
}

const char *rest_job_path(char path[REST_PATH_SIZE], const struct rest_address *address,
                          const char *rest)
{
    (void)snprintf(path, REST_PATH_SIZE, "/jobs/%s%s", address->job, rest);
    return path;
}

enum rest_status rest_parse(const struct rest_client *client, const char *base,
                            const struct rest_answer *answer, json_t **document)
{
    struct import_json json = {0};
    char first = answer->body[strspn(answer->body, " \t\r\n\xef\xbb\xbf")];
    *document = NULL;
    if (first == '<') {
        return rest_complain(client, REST_REFUSED, base, answer->path,
                             "the response is a web page, not Flink's JSON. If it is a login page, "
                             "put a login for this host into ~/.netrc, or a token into "
                             "RECOUP_TOKEN. Otherwise check the path prefix");
    }
    if (first != '{' && first != '[' && first != '\0') {
        return rest_complain_foreign(client, base, answer->path);
    }
    *document = import_json_parse(&json, answer->body, answer->size, 0);
    if (*document == NULL) {
        return rest_complain(client, REST_FAILED, base, answer->path, "%s%s",
                             "the response is incomplete or damaged: ", json.problem);
    }
    return REST_OK;
}

void rest_archive_add(struct util_text *archive, const struct rest_answer *answer)
{
    util_text_add(archive, archive->size > 0 && archive->data[archive->size - 1] == '}' ? "," : "");
    util_text_format(archive, "{\"path\":\"%s\",\"json\":", answer->path);
    util_json_quote(archive, answer->body);
    util_text_char(archive, '}');
}

enum rest_status rest_get_document(const struct rest_client *client, const char *base,
                                   const char *path, json_t **document, struct util_text *archive)
{
    struct rest_answer answer = {.path = path};
    struct util_text buffer = {0};
    enum rest_status status =
        rest_get(client, base, &answer, 1, LIMIT_MIB(LIMIT_RESPONSE_MIB), &buffer);
    *document = NULL;
    status = status == REST_OK ? rest_parse(client, base, &answer, document) : status;
    if (status == REST_OK && archive != NULL) {
        rest_archive_add(archive, &answer);
    }
    util_text_release(&buffer);
    return status;
}
