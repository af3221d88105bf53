// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a recorded job looked like: which stage waited for which, in which order they were worked
// on, on how many workers and slots.
#ifndef RECOUP_IMPORT_SHAPE_H
#define RECOUP_IMPORT_SHAPE_H

#include "import/job.h"
#include "util/text.h"

struct import_shape {
    uint32_t *order;       // the stages, producers before consumers
    uint32_t *first_input; // of each stage, in `inputs`; one more behind the last
    uint32_t *inputs;      // edges, by the stage that reads
    int64_t makespan_ns;   // recorded; 0: unknown
    int64_t slot_wait_ns;  // before it, until the first deployment; 0: too short to set apart
    int64_t idle_ns;       // of it, while no task ran; -1: the recording has no times of tasks
    int64_t publish_ns;    // from the end of the last subtask to the end of a Flink job
    bool cluster_known;    // workers and slots are the recording's
};

// Puts the job's tasks in order (first and count of its stages), fills in what follows from their
// times, and gives every stage a name of its own. False after a message. To be released in any
// case.
bool import_shape_find(struct import_shape *shape, struct import_job *job, const char *path,
                       struct util_text *errors);
void import_shape_release(struct import_shape *shape);

// The parts of it, a file each.
void import_edges_infer(struct import_job *job);
void import_cluster_infer(struct import_job *job, bool *known);

#endif
