// SPDX-License-Identifier: GPL-3.0-or-later
//
// Recorded jobs as scenarios: Flink's REST answers and archives, Spark's event logs, workflows of
// WfCommons, tables of tasks.
#ifndef RECOUP_IMPORT_IMPORT_H
#define RECOUP_IMPORT_IMPORT_H

#include "util/input/held.h"
#include "util/text.h"

enum import_imported {
    IMPORT_IMPORTED,
    IMPORT_INVALID,  // a file is no recorded job, or nothing may be overwritten
    IMPORT_UNWRITTEN // the outside world failed
};

struct import_request {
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
enum import_imported import_request_files(const struct import_request *request,
                                          struct util_text *page, struct util_text *errors);

#define IMPORT_NO_TIME INT64_MIN

// A recorded job as a scenario that no file takes.
struct import_recording {
    struct util_text scenario;
    const char *kind; // "an event log of Spark"
    uint32_t stages;
    uint64_t subtasks, slots;
    int64_t start_ns, end_ns; // since 1970, of the recorded run; IMPORT_NO_TIME
    int64_t makespan_ns;      // recorded; 0: unknown
    bool is_inexact;          // the scenario does not reproduce the recorded duration
    bool is_incomplete;       // the record has only a part of the job
};

enum import_found {
    IMPORT_FOUND_JOB,
    IMPORT_FOUND_PART,  // nothing by itself: another file beside it begins the job
    IMPORT_FOUND_OTHER, // no recorded job
    IMPORT_FOUND_NONE   // a damaged one, or one that cannot be a scenario
};

// Reads the job that begins in one file, for commands that look at many. `errors` gets messages
// after the last two. To be released in any case.
enum import_found import_recording(struct import_recording *job, const char *path,
                                   struct util_text *errors);
void import_recording_release(struct import_recording *job);

// Whether a folder is one recorded job: a rolled event log of Spark or Databricks, or an archive
// directory of Flink 2.3 with one job. All functions here accept such a folder as a path.
bool import_is_job_folder(const char *path);

// If the file is a recorded job, converts it to a scenario or appends messages to `errors`. Leaves
// both texts empty for any other file. Returns a warning if the record is incomplete or the
// scenario does not reproduce its duration, and otherwise NULL.
const char *import_scenario(const char *path, struct util_text *scenario, struct util_text *errors);

// import_scenario for the archive that was fetched from a URL.
const char *import_fetched_scenario(const char *url, const struct util_text *archive,
                                    struct util_text *scenario, struct util_text *errors);
// import_recording for such an archive. Returns false after a message.
bool import_fetched_job(struct import_recording *job, const char *url,
                        const struct util_text *archive, struct util_text *errors);

// What recorded job a file holds, "an event log of Spark"; NULL: none. For commands that were given
// one in the place of a scenario.
const char *import_what(const char *path);

#endif
