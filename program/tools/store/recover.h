// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup store recover`: the recovery that a new master would perform, by the library's own code
// over the files, with every write discarded, and what becomes of each finished subtask.
#ifndef RECOUP_TOOLS_STORE_RECOVER_H
#define RECOUP_TOOLS_STORE_RECOVER_H

#include "tools/store/dump.h"
#include "tools/store/graph.h"
#include "tools/store/reading.h"
#include "tools/store/track.h"

struct store_recovery {
    // In.
    const struct store_files *files;
    const struct model_config *config; // of the scenario; NULL: the graph is inferred
    enum recoup_profile profile;       // where there is no scenario
    bool workers_report;               // every worker reports all that the log says it holds
    const struct store_watch *watch;
    // Out.
    struct store_graph graph;
    struct store_tracks tracks;
    struct recoup_options options;
    struct recoup_job *job;
    enum recoup_recovered_kind kind;
    int error;    // of RECOVERY_FAILED, or of creating the job; 0
    bool started; // the job was created
    bool recovered;
    bool job_ended; // the log is that of an ended job
    bool records_lost; // RECORDS_LOST was told; up to where the log is whole
    bool torn;
    uint64_t kept_epoch;
    uint64_t kept_event;
    uint64_t records; // applied
    uint32_t coordinators_restored;
    int64_t waited_ns; // in virtual time, for workers
    uint64_t writes_discarded;
};

// INTACT: the recovery ended, one way or the other; CANCELLED; UNREAD. To be released in every
// case; the job stands until then.
enum store_outcome store_recover(struct store_recovery *recovery, struct util_text *message);
void store_recovery_release(struct store_recovery *recovery);

// Whether a new master goes on from all that the log once held, or finds that the job has ended.
bool store_recovery_good(const struct store_recovery *recovery);

// What became of a subtask that the files name as finished. False: they do not.
bool store_fate(struct store_recovery *recovery, uint32_t stage, uint32_t subtask,
                enum store_fate *fate);

// The report; `all` names every subtask. False: the output failed.
bool store_recover_text(struct store_recovery *recovery, bool all, struct store_output *output);
bool store_recover_json(struct store_recovery *recovery, bool all, struct store_output *output);

#endif
