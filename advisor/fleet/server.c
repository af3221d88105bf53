// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/fleet/server.h"

#include <stdlib.h>
#include <string.h>

#include "advisor/fleet/parts.h"

static enum rest_status fetch_one(struct fleet_server *server, const struct rest_client *client,
                                  const struct rest_address *address)
{
    struct fleet_fetched *fetched = &server->jobs[server->n_jobs];
    struct results_text archive = {0};
    struct results_text name = {0};
    rest_job_name(address, &name);
    const char *url = results_text_string(&name);
    enum rest_status status = rest_fetch_job(client, address, &archive);
    if (status == REST_OK || status == REST_ABSENT) {
        server->n_jobs++;
        memcpy(fetched->id, address->job, sizeof(fetched->id));
        if (status == REST_ABSENT ||
            !results_import_fetched_job(&fetched->job, url, &archive, client->errors)) {
            fleet_take_message(fetched->problem, url, client->errors);
        }
    }
    server->n_others += status == REST_UNSUITABLE ? 1 : 0;
    if (status != REST_REFUSED && status != REST_FAILED) {
        results_text_release(client->errors);
        results_text_init(client->errors);
        status = REST_OK;
    }
    results_text_release(&archive);
    results_text_release(&name);
    return status;
}

enum rest_status fleet_server_fetch(struct fleet_server *server, const struct rest_client *client,
                                    const struct rest_address *address,
                                    const struct campaign_many_events *events)
{
    struct rest_jobs listed;
    struct rest_address job = *address;
    enum rest_status status = rest_fetch_jobs(client, address, &listed);
    *server = (struct fleet_server){.n_others = listed.n_others};
    if (status == REST_OK && listed.n > CAMPAIGN_FLEET_FILES_MAX) {
        status = rest_complain(client, REST_REFUSED, address->base, "",
                               "the server has more than %u jobs; use a folder with some of their "
                               "archives",
                               CAMPAIGN_FLEET_FILES_MAX);
    }
    server->jobs = status == REST_OK ? calloc(listed.n + 1, sizeof(*server->jobs)) : NULL;
    if (status == REST_OK && server->jobs == NULL) {
        status = rest_complain(client, REST_FAILED, address->base, "", "out of memory");
    }
    for (uint32_t i = 0; server->jobs != NULL && status == REST_OK && i < listed.n; i++) {
        events->tick(events->context, i, listed.n);
        memcpy(job.job, listed.ids[i], sizeof(job.job));
        status = fetch_one(server, client, &job);
    }
    free(listed.ids);
    return status;
}

void fleet_server_release(struct fleet_server *server)
{
    for (uint32_t i = 0; i < server->n_jobs; i++) {
        results_import_job_release(&server->jobs[i].job);
    }
    free(server->jobs);
    *server = (struct fleet_server){0};
}
