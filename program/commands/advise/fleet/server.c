// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/advise/fleet/server.h"

#include <stdlib.h>
#include <string.h>

#include "commands/advise/fleet/parts.h"
#include "util/allocate.h"

static bool is_failure(enum rest_status status)
{
    return status == REST_REFUSED || status == REST_FAILED;
}

// Adds the job, or the reason why it is skipped, and returns the status of its requests.
static enum rest_status fetch_one(struct fleet_server *server, const struct rest_client *client,
                                  const struct rest_address *address)
{
    struct fleet_fetched *fetched = &server->jobs[server->n_jobs];
    struct util_text archive = {0};
    struct util_text name = {0};
    rest_job_name(address, &name);
    const char *url = util_text_string(&name);
    enum rest_status status = rest_fetch_job(client, address, &archive);
    if (status == REST_UNSUITABLE) {
        server->n_others++;
    } else {
        server->n_jobs++;
        memcpy(fetched->id, address->job, sizeof(fetched->id));
        if (status != REST_OK ||
            !import_fetched_job(&fetched->job, url, &archive, client->errors)) {
            fleet_take_message(fetched->problem, url, client->errors);
        }
    }
    util_text_release(&archive);
    util_text_release(&name);
    return status;
}

// Whether the server still answers. If it does, a failure was that of one job.
static enum rest_status probe(const struct rest_client *client, const struct rest_address *address)
{
    struct rest_jobs listed;
    enum rest_status status = rest_fetch_jobs(client, address, &listed);
    free(listed.ids);
    return status;
}

static enum rest_status fetch_all(struct fleet_server *server, const struct rest_client *client,
                                  const struct rest_address *address,
                                  const struct rest_jobs *listed, const struct pool_events *events)
{
    struct rest_address job = *address;
    struct util_text errors = {0};
    struct util_text first_error = {0};
    struct rest_client quiet = *client;
    enum rest_status first_failure = REST_OK;
    enum rest_status status = REST_OK;
    bool has_job = false;
    quiet.errors = &errors;
    for (uint32_t i = 0; status == REST_OK && i < listed->n; i++) {
        events->tick(events->context, i, listed->n);
        memcpy(job.job, listed->ids[i], sizeof(job.job));
        enum rest_status one = fetch_one(server, &quiet, &job);
        has_job = has_job || one == REST_OK;
        if (is_failure(one) && first_failure == REST_OK) {
            first_failure = one;
            util_text_add(&first_error, util_text_string(&errors));
        }
        status = is_failure(one) ? probe(client, address) : REST_OK;
        util_text_release(&errors);
        util_text_init(&errors);
    }
    if (status == REST_OK && !has_job) {
        util_text_add(client->errors, util_text_string(&first_error));
        status = first_failure;
    }
    util_text_release(&first_error);
    return status;
}

enum rest_status fleet_server_fetch(struct fleet_server *server, const struct rest_client *client,
                                    const struct rest_address *address,
                                    const struct pool_events *events)
{
    struct rest_jobs listed;
    enum rest_status status = rest_fetch_jobs(client, address, &listed);
    *server = (struct fleet_server){.n_others = listed.n_others};
    if (status == REST_OK && listed.n > FLEET_FILES_MAX) {
        status = rest_complain(client, REST_REFUSED, address->base, "",
                               "the server has more than %u jobs; use a folder with some of their "
                               "archives",
                               FLEET_FILES_MAX);
    }
    if (status == REST_OK) {
        server->jobs = util_calloc(listed.n + 1, sizeof(*server->jobs));
        status = fetch_all(server, client, address, &listed, events);
    }
    free(listed.ids);
    return status;
}

void fleet_server_release(struct fleet_server *server)
{
    for (uint32_t i = 0; i < server->n_jobs; i++) {
        import_recording_release(&server->jobs[i].job);
    }
    free(server->jobs);
    *server = (struct fleet_server){0};
}
