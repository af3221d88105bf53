// SPDX-License-Identifier: GPL-3.0-or-later
//
// The finished batch jobs of a history server or a JobManager, as a fleet.
#ifndef RECOUP_COMMANDS_ADVISE_FLEET_SERVER_H
#define RECOUP_COMMANDS_ADVISE_FLEET_SERVER_H

#include "commands/advise/fleet/answer.h"
#include "import/import.h"
#include "import/rest/fetch.h"

struct fleet_fetched {
    char id[REST_ID_DIGITS + 1];
    struct import_recording job;
    char problem[FLEET_MESSAGE_SIZE]; // why the job is skipped; "": it was imported
};

struct fleet_server {
    struct fleet_fetched *jobs; // in the order of their IDs
    uint32_t n_jobs;
    uint32_t n_others; // listed, but no finished batch jobs
};

// Fetches and imports all jobs. One that cannot be fetched or imported gets a `problem`. Fails with
// a message in the client's errors if the server stops answering, or if failures leave no job.
// Release the server in any case.
enum rest_status fleet_server_fetch(struct fleet_server *server, const struct rest_client *client,
                                    const struct rest_address *address,
                                    const struct pool_events *events);
// Frees the jobs. Accepts a zeroed server.
void fleet_server_release(struct fleet_server *server);

#endif
