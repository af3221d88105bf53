// SPDX-License-Identifier: GPL-3.0-or-later
//
// Jobs and configurations from a JobManager or a history server. Every status but REST_OK comes
// with a message in the client's errors, and then the result must not be used.
#ifndef RECOUP_IMPORT_REST_FETCH_H
#define RECOUP_IMPORT_REST_FETCH_H

#include "import/rest/address.h"
#include "import/rest/curl.h"

// Appends the URL under which the job is known: BASE/jobs/ID.
void rest_job_name(const struct rest_address *address, struct util_text *name);
// Appends the URL under which the configuration is known.
void rest_config_name(const struct rest_address *address, struct util_text *name);

// Appends the responses about a batch job that has ended, in the form of Flink's archives.
enum rest_status rest_fetch_job(const struct rest_client *client,
                                const struct rest_address *address, struct util_text *archive);

// Appends the options of the cluster or, if the address has a job, of the cluster that ran it. The
// form is that of /jobmanager/config, sorted and with one entry per line. The first entry is
// {"flink-version": "1.20"} if the version is known.
enum rest_status rest_fetch_config(const struct rest_client *client,
                                   const struct rest_address *address, struct util_text *config);

struct rest_jobs {
    char (*ids)[REST_ID_DIGITS + 1]; // of the finished jobs, sorted; from malloc
    uint32_t n;
    uint32_t n_others; // in another state, or listed as streaming jobs
};

// Lists the server's jobs. The caller frees `ids` in any case.
enum rest_status rest_fetch_jobs(const struct rest_client *client,
                                 const struct rest_address *address, struct rest_jobs *jobs);

#endif
