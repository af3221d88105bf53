// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a Flink job's record shows about its setup: configuration, version and kinds of vertices.
#ifndef RECOUP_IMPORTERS_FLINK_SETUP_H
#define RECOUP_IMPORTERS_FLINK_SETUP_H

#include "importers/job.h"

// Reads the response of /jobs/ID/jobmanager/config. Keeps only options that Recoup models, and no
// free text.
void import_flink_config(struct import_job *job, const json_t *entries);

// Reads the Flink version and the installed connectors from the JobManager's class path.
void import_flink_classpath(struct import_job *job, const json_t *classpath);

// The modelled version that is closest to the recorded one, such as "2.3".
const char *import_flink_profile(const struct import_flink *flink);

// Marks sources, committers and run-time parallelism from the response of /jobs/ID. Call it after
// the functions above, once stages and edges exist.
void import_flink_classify(struct import_job *job, const json_t *document);

#endif
