// SPDX-License-Identifier: GPL-3.0-or-later
//
// Recorded jobs as scenarios: Flink's REST answers and archives, Spark's event logs, workflows of
// WfCommons, tables of tasks.
#ifndef RECOUP_IMPORTERS_IMPORT_H
#define RECOUP_IMPORTERS_IMPORT_H

#include "util/input/held.h"
#include "util/text.h"

enum results_imported {
    RESULTS_IMPORTED,
    RESULTS_IMPORT_INVALID,  // a file is no recorded job, or nothing may be overwritten
    RESULTS_IMPORT_UNWRITTEN // the outside world failed
};

struct results_import_request {
    const char *const *files;
    uint32_t n_files;
    const char *kind;   // "flink", "spark", "wfcommons", "csv"; NULL: as recognised
    const char *folder; // that takes the scenarios; made if it is not there
    const char *output; // the file in `folder` for the only job; NULL: named after the record
    const struct util_held *held; // the archives and the configuration of URLs; may be NULL
    const char *const *configs; // their Flink configuration, FILE or FILE#NAME, and its overlays
    uint32_t n_configs;
    bool exact;         // each subtask keeps its own time, in a table beside the scenario
    uint32_t splits;    // of the widest sources; 0: one per subtask
    const char *split_path; // an example of the file sources' paths; may be NULL
    uint64_t unique;    // for temporary names: a process id
};

// Writes a scenario for each job in the files. `page` gets what to tell of each, `errors` messages,
// whole lines both. What can be imported is, whatever is wrong with the other files; the worst
// outcome is returned.
enum results_imported results_import(const struct results_import_request *request,
                                     struct results_text *page, struct results_text *errors);

#define RESULTS_IMPORT_NO_TIME INT64_MIN

// A recorded job as a scenario that no file takes.
struct results_import_job {
    struct results_text scenario;
    const char *kind; // "an event log of Spark"
    uint32_t stages;
    uint64_t subtasks, slots;
    int64_t start_ns, end_ns; // since 1970, of the recorded run; RESULTS_IMPORT_NO_TIME
    int64_t makespan_ns;      // recorded; 0: unknown
    bool is_inexact;          // the scenario does not reproduce the recorded duration
    bool is_incomplete;       // the record has only a part of the job
};

enum results_import_found {
    RESULTS_IMPORT_JOB,
    RESULTS_IMPORT_PART,  // nothing by itself: another file beside it begins the job
    RESULTS_IMPORT_OTHER, // no recorded job
    RESULTS_IMPORT_NONE   // a damaged one, or one that cannot be a scenario
};

// Reads the job that begins in one file, for commands that look at many. `errors` gets messages
// after the last two. To be released in any case.
enum results_import_found results_import_job(struct results_import_job *job, const char *path,
                                             struct results_text *errors);
void results_import_job_release(struct results_import_job *job);

// Whether a folder is one recorded job: a rolled event log of Spark or Databricks, or an archive
// directory of Flink 2.3 with one job. All functions here accept such a folder as a path.
bool results_import_is_job_folder(const char *path);

// If the file is a recorded job, converts it to a scenario or appends messages to `errors`. Leaves
// both texts empty for any other file. Returns a warning if the record is incomplete or the
// scenario does not reproduce its duration, and otherwise NULL.
const char *results_import_scenario(const char *path, struct results_text *scenario,
                                    struct results_text *errors);

// results_import_scenario for the archive that was fetched from a URL.
const char *results_import_fetched_scenario(const char *url, const struct results_text *archive,
                                            struct results_text *scenario,
                                            struct results_text *errors);
// results_import_job for such an archive. Returns false after a message.
bool results_import_fetched_job(struct results_import_job *job, const char *url,
                                const struct results_text *archive, struct results_text *errors);

// What recorded job a file holds, "an event log of Spark"; NULL: none. For commands that were given
// one in the place of a scenario.
const char *results_import_what(const char *path);

#endif
