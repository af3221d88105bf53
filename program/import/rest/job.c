// SPDX-License-Identifier: GPL-3.0-or-later
//
// The list of jobs, and the responses that describe one job.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "import/read.h"
#include "import/rest/response.h"
#include "models/config.h"
#include "util/allocate.h"
#include "util/sort.h"

#define VERTEX_REQUESTS 2u // its subtasks, and their times

void rest_job_name(const struct rest_address *address, struct util_text *name)
{
    util_text_format(name, "%s/jobs/%s", address->base, address->job);
}

static bool has_value(const json_t *object, const char *key, const char *value)
{
    return strcmp(import_string(object, key), value) == 0;
}

static enum rest_status check_job(const struct rest_client *client,
                                  const struct rest_address *address, const char *path,
                                  const json_t *job)
{
    const json_t *vertices = json_object_get(job, "vertices");
    bool is_job = has_value(job, "jid", address->job) && json_is_array(vertices);
    for (size_t i = 0; is_job && i < json_array_size(vertices); i++) {
        is_job = rest_is_id(import_string(json_array_get(vertices, i), "id"));
    }
    if (!is_job) {
        return rest_complain_foreign(client, address->base, path);
    }
    if (has_value(job, "job-type", "STREAMING") ||
        has_value(json_object_get(job, "plan"), "type", "STREAMING")) {
        return rest_complain(client, REST_UNSUITABLE, address->base, path,
                             "this is a streaming job, and Recoup simulates only batch jobs");
    }
    // The responses about a running job are from different moments, and lack its later stages.
    if (!has_value(job, "state", "FINISHED") && !has_value(job, "state", "FAILED") &&
        !has_value(job, "state", "CANCELED")) {
        return rest_complain(client, REST_UNSUITABLE, address->base, path,
                             "the job is %.20s; wait until it has finished, or use an earlier run",
                             import_string(job, "state"));
    }
    if (json_array_size(vertices) > MODEL_STAGES_MAX) {
        return rest_complain(client, REST_ABSENT, address->base, path,
                             "the job exceeds the limit of %u vertices",
                             (unsigned)MODEL_STAGES_MAX);
    }
    return REST_OK;
}

// Flink has these paths from 1.16 on.
static enum rest_status fetch_setup(const struct rest_client *client,
                                    const struct rest_address *address, const char *rest,
                                    json_type type, struct util_text *archive)
{
    char path[REST_PATH_SIZE];
    json_t *document;
    enum rest_status status = rest_get_document(
        client, address->base, rest_job_path(path, address, rest), &document, archive);
    if (status == REST_OK &&
        (json_typeof(document) != type || json_object_get(document, "errors") != NULL)) {
        status = rest_complain_foreign(client, address->base, path);
    }
    json_decref(document);
    return status == REST_ABSENT ? REST_OK : status;
}

static enum rest_status check_vertex(const struct rest_client *client, const char *base,
                                     const struct rest_answer *answer, const json_t *vertex)
{
    json_t *document;
    enum rest_status status = rest_parse(client, base, answer, &document);
    const json_t *subtasks = json_object_get(document, "subtasks");
    int64_t parallelism = import_integer(vertex, "parallelism", 0);
    if (status == REST_OK &&
        (!has_value(document, "id", import_string(vertex, "id")) || !json_is_array(subtasks))) {
        status = rest_complain_foreign(client, base, answer->path);
    } else if (status == REST_OK && has_value(vertex, "status", "FINISHED") &&
               (int64_t)json_array_size(subtasks) < parallelism) {
        status = rest_complain(client, REST_FAILED, base, answer->path,
                               "the response is incomplete: it has %zu of %lld subtasks; try again",
                               json_array_size(subtasks), (long long)parallelism);
    }
    json_decref(document);
    return status;
}

static enum rest_status fetch_vertices(const struct rest_client *client,
                                       const struct rest_address *address, const json_t *vertices,
                                       struct util_text *archive)
{
    uint32_t n = VERTEX_REQUESTS * (uint32_t)json_array_size(vertices);
    struct rest_answer *answers = util_calloc(n + 1, sizeof(*answers));
    char(*paths)[REST_PATH_SIZE] = util_calloc(n + 1, sizeof(*paths));
    struct util_text buffer = {0};
    char path[REST_PATH_SIZE];
    enum rest_status status = REST_OK;
    for (uint32_t i = 0; i < n; i++) {
        (void)snprintf(paths[i], sizeof(paths[i]), "/jobs/%s/vertices/%s%s", address->job,
                       import_string(json_array_get(vertices, i / VERTEX_REQUESTS), "id"),
                       i % VERTEX_REQUESTS == 0 ? "" : "/subtasktimes");
        answers[i].path = paths[i];
    }
    status = rest_get(client, address->base, answers, n, LIMIT_MIB(LIMIT_VERTICES_MIB), &buffer);
    if (status == REST_ABSENT) {
        (void)rest_complain(client, status, address->base, rest_job_path(path, address, ""),
                            "a vertex of the job was not found (HTTP 404). The job has just "
                            "expired, or the history server is still unpacking it; try again");
    }
    for (uint32_t i = 0; status == REST_OK && i < n; i++) {
        status = check_vertex(client, address->base, &answers[i],
                              json_array_get(vertices, i / VERTEX_REQUESTS));
        rest_archive_add(archive, &answers[i]);
    }
    util_text_release(&buffer);
    free(paths);
    free(answers);
    return status;
}

enum rest_status rest_fetch_job(const struct rest_client *client,
                                const struct rest_address *address, struct util_text *archive)
{
    char path[REST_PATH_SIZE];
    json_t *job;
    util_text_add(archive, "{\"archive\":[");
    enum rest_status status =
        rest_get_document(client, address->base, rest_job_path(path, address, ""), &job, archive);
    if (status == REST_ABSENT) {
        return rest_complain_no_job(client, address);
    }
    status = status == REST_OK ? check_job(client, address, path, job) : status;
    if (status == REST_OK) {
        status = fetch_setup(client, address, "/jobmanager/config", JSON_ARRAY, archive);
    }
    if (status == REST_OK) {
        status = fetch_setup(client, address, "/jobmanager/environment", JSON_OBJECT, archive);
    }
    // These come last. If the job expires in between, its setup only seems to be absent.
    if (status == REST_OK) {
        status = fetch_vertices(client, address, json_object_get(job, "vertices"), archive);
    }
    json_decref(job);
    util_text_add(archive, "]}");
    return status;
}

static bool is_id_before(const void *left, const void *right, const void *context)
{
    (void)context;
    return strcmp(left, right) < 0;
}

static enum rest_status select_jobs(const struct rest_client *client, const char *base,
                                    const char *path, const json_t *list, struct rest_jobs *jobs)
{
    jobs->ids = util_calloc(json_array_size(list) + 1, sizeof(*jobs->ids));
    for (size_t i = 0; i < json_array_size(list); i++) {
        const json_t *job = json_array_get(list, i);
        if (!rest_is_id(import_string(job, "jid"))) {
            return rest_complain_foreign(client, base, path);
        }
        if (has_value(job, "state", "FINISHED") && !has_value(job, "jobType", "STREAMING")) {
            memcpy(jobs->ids[jobs->n++], import_string(job, "jid"), sizeof(*jobs->ids));
        } else {
            jobs->n_others++;
        }
    }
    util_sort(jobs->ids, jobs->n, sizeof(*jobs->ids), is_id_before, NULL);
    // A history server lists a job once for each archive folder that has it.
    uint32_t n = 0;
    for (uint32_t i = 0; i < jobs->n; i++) {
        if (n == 0 || strcmp(jobs->ids[n - 1], jobs->ids[i]) != 0) {
            memmove(jobs->ids[n++], jobs->ids[i], sizeof(*jobs->ids));
        }
    }
    jobs->n = n;
    return REST_OK;
}

enum rest_status rest_fetch_jobs(const struct rest_client *client,
                                 const struct rest_address *address, struct rest_jobs *jobs)
{
    static const char path[] = "/jobs/overview";
    json_t *overview;
    *jobs = (struct rest_jobs){0};
    enum rest_status status = rest_get_document(client, address->base, path, &overview, NULL);
    const json_t *list = json_object_get(overview, "jobs");
    if (status == REST_ABSENT || (status == REST_OK && !json_is_array(list))) {
        status = rest_complain_foreign(client, address->base, path);
    } else if (status == REST_OK) {
        status = select_jobs(client, address->base, path, list, jobs);
    }
    json_decref(overview);
    return status;
}
