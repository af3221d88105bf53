// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a Flink job's record shows about its setup: configuration, version and kinds of vertices.
#ifndef RECOUP_IMPORT_FLINK_SETUP_H
#define RECOUP_IMPORT_FLINK_SETUP_H

#include "import/job.h"

// Reads the response of /jobs/ID/jobmanager/config. Keeps the platform and the options that Recoup
// simulates or warns about, and no free text.
void import_flink_config(struct import_job *job, const json_t *entries);

// Replaces the job's options and version with those of a cluster, as rest_fetch_config gives them.
void import_flink_use_cluster(struct import_job *job, const json_t *entries);

// Sets the version from a text such as "1.20.5". Changes nothing if the text is no version.
void import_flink_version(struct import_flink *flink, const char *text);

// Records the connector in a jar of the class path, if it has one.
void import_flink_add_jar(struct import_flink *flink, const char *name);
// Infers the source and the sink of a stage from its vertex and its node in the plan.
void import_flink_find_connectors(const struct import_flink *flink, const json_t *vertices,
                                  const json_t *vertex, const json_t *node,
                                  struct import_stage *stage);
// Reads the Flink version and the installed connectors from the JobManager's class path.
void import_flink_classpath(struct import_job *job, const json_t *classpath);

// The modelled version that is closest to the recorded one, such as "2.3".
const char *import_flink_profile(const struct import_flink *flink);

// Marks sources, committers and run-time parallelism from the response of /jobs/ID. Call it after
// the functions above, once stages and edges exist.
void import_flink_classify(struct import_job *job, const json_t *document);
// Numbers the outputs of each vertex on its edges. It needs to know which parallelism is `auto`.
void import_flink_find_outputs(struct import_job *job, const json_t *document);
// Whether the name of a vertex is that of a DataSet source, as Beam's batch jobs also have.
bool import_flink_is_dataset_source(const char *name);

#endif
