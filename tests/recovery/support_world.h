// SPDX-License-Identifier: GPL-3.0-or-later
//
// A master whose coordinators answer after some time, fail or stay silent.
#ifndef RECOUP_TESTS_RECOVERY_SUPPORT_WORLD_H
#define RECOUP_TESTS_RECOVERY_SUPPORT_WORLD_H

#include "tests/recovery/support_job.h"

enum { WIDTH = 10, STAGES = 4, REQUESTS_MAX = 2048 };

enum defect { DEFECT_NONE, DEFECT_FAILS, DEFECT_SILENT, DEFECT_OVERSIZE };

struct request {
    struct asked asked;
    uint32_t attempts; // the content of the snapshot: how many finishes preceded the request
    int64_t due_ns;
    bool fails;
};

// Stages 0, 1 and 2 form a chain. Stage 3 joins 0 and 2.
struct world {
    struct recoup_stage_spec stages[STAGES];
    struct recoup_edge_spec edges[STAGES];
    struct recoup_coordinator_spec coordinators[3];
    struct disk disk;
    struct master master;

    int64_t snapshot_ns, shuffle_ns;
    size_t snapshot_bytes;
    bool has_small_shuffle; // otherwise its snapshots have that size too
    unsigned failures;      // of the next snapshots of coordinators
    enum defect defect;     // of coordinator 0
    size_t record_bytes;    // if not 0, the limit of a record
    bool fails_syncs;
    uint64_t random; // if not 0, it decides the times and failures instead
    struct request requests[REQUESTS_MAX];
    unsigned n_requests, n_points;
    unsigned n_asked[3]; // by coordinator
    uint32_t restored[3];
    bool is_throttled;
};

// Three stages of WIDTH subtasks. The first has a coordinator.
struct world *world_create(void);
// Draws a number below `bound` from `random`.
uint32_t world_draw(struct world *w, uint32_t bound);
// Starts the first master and initializes all stages.
void world_start(struct world *w);
// Lets time pass, with all timers and answers.
void world_pass(struct world *w, unsigned seconds);
// Finishes a subtask every 2 s. Subtasks are numbered through all stages.
void world_finish(struct world *w, uint32_t first, uint32_t count);
// Crashes the master and ends the test. Returns the number of finishes that its successor keeps.
uint64_t world_kept_after_crash(struct world *w);

#endif
