// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a recording does not tell and a scenario needs: each assumption, where it stands, and what a
// crash of the master costs more or less where it is wrong.
#ifndef RECOUP_IMPORT_ASSUME_H
#define RECOUP_IMPORT_ASSUME_H

#include "import/shape.h"

enum import_assumption {
    IMPORT_ASSUMES_RECOVERY,  // job recovery is on
    IMPORT_ASSUMES_AUTO,      // Flink decided the parallelism
    IMPORT_ASSUMES_SNAPSHOTS, // a source can snapshot its splits
    IMPORT_ASSUMES_NO_SNAPSHOTS,
    IMPORT_ASSUMES_INPUT_FORMAT,
    IMPORT_ASSUMES_UNKNOWN_SOURCE, // it may be an InputFormat
    IMPORT_ASSUMES_OTHER_SOURCE,   // it is none, but is unknown too
    IMPORT_ASSUMES_UNKNOWN_SINK,
    IMPORT_ASSUMES_SPLITS, // one split a subtask
    IMPORT_ASSUMES_READING,
    IMPORT_ASSUMES_EVEN,    // all subtasks of a stage take its time
    IMPORT_ASSUMES_CLUSTER, // as many slots as subtasks ran at once
    IMPORT_ASSUMES_EDGES,   // who waits for whom follows from the times
    IMPORT_ASSUMPTIONS
};

struct import_assumed {
    bool made;
    uint32_t line;      // of the scenario, where it stands first
    bool weighed;       // `effect_ns` is known
    int64_t effect_ns;  // on the delay by a crash, the largest of several instants; + is later
};

struct import_simulated {
    int64_t makespan_ns; // without faults; 0: it did not finish
    uint64_t runs;
};

// Whether a simulated duration is within 10% or one second of the recorded one.
bool import_is_reproduced(int64_t recorded_ns, int64_t simulated_ns);
// Runs the scenario `text` without faults, and applies that test.
bool import_reproduces(const struct import_job *job, const struct import_shape *shape,
                       const char *path, const struct util_text *text);
// What moves the answer by less is not told for itself: 1 s, or 1 % of the job.
int64_t import_telling_ns(const struct import_simulated *simulated);
// "job recovery is on"
const char *import_assumption_text(enum import_assumption assumption);
// The consequence of an assumption that cannot be expressed as a delay; NULL for the others.
const char *import_assumption_risk(enum import_assumption assumption);
// What is assumed about the source of a stage.
enum import_assumption import_source_assumption(const struct import_stage *stage);

// Runs the scenario `text` (its file will be `path`) without faults, and then with a crash of the
// master at several instants, as it is and with each assumption turned round. False after a
// message.
bool import_weigh(const struct import_job *job, const struct import_shape *shape, const char *path,
                  const struct util_text *text, struct import_simulated *simulated,
                  struct import_assumed assumed[IMPORT_ASSUMPTIONS], struct util_text *errors);

#endif
