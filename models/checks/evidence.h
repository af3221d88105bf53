// SPDX-License-Identifier: GPL-3.0-or-later
//
// The evidence for blaming a known issue. A violation belongs to an issue only if its mechanism
// occurred in this run, and touched the subtask, partition or file in question.
#ifndef RECOUP_MODELS_CHECKS_EVIDENCE_H
#define RECOUP_MODELS_CHECKS_EVIDENCE_H

#include "models/world.h"

// Zeroed: unexplained.
struct invariant_blame {
    const char *hazard; // "H19", static
    enum model_root_cause root;
};

// --- hazards.c -----------------------------------------------------------------------------------

// Blames a known issue, unless `hazard` is NULL or the policies of the run exclude it.
struct invariant_blame invariant_blame(const struct model_world *w, const char *hazard);
// The same for an H-number that several rules share.
struct invariant_blame invariant_blame_as(const struct model_world *w, const char *hazard,
                                          enum model_root_cause root);

// --- evidence.c: violations that are counted separately for each known issue ---------------------

#define INVARIANT_TALLY_ROWS 16u // more than the issues that any check can blame

struct invariant_tally { // starts zeroed
    struct invariant_tally_row {
        struct invariant_blame blame;
        uint32_t n;
        uint32_t gid, attempt; // of the first; the attempt may be MODEL_NONE
    } rows[INVARIANT_TALLY_ROWS];
    uint32_t n_rows;
};

// Counts one violation.
void invariant_tally_add(struct invariant_tally *tally, struct invariant_blame blame, uint32_t gid,
                         uint32_t attempt);

// --- evidence.c: what became of the files of the log ---------------------------------------------

struct invariant_file {
    uint64_t index;      // in its name
    uint64_t last_event; // that was appended in full
    uint32_t incarnation;
    enum model_file_fate fate;
};

// Returns the known issue that destroyed or hid a file with one of these events of an incarnation.
struct invariant_blame invariant_records_blame(struct model_world *w, uint32_t incarnation,
                                               uint64_t first_event, uint64_t last_event);
// The known issue that lets a power loss corrupt a replay, if the policies have one.
struct invariant_blame invariant_power_blame(const struct model_world *w);
// Whether a known issue has destroyed or hidden any file, and which.
struct invariant_blame invariant_log_blame(struct model_world *w);

// --- evidence.c: subtasks whose state a known issue has made inconsistent ------------------------

struct invariant_taint {
    struct invariant_blame blame;
    int64_t at_ns;
    uint32_t n_attempts; // at that time; later attempts saw a consistent state
};

// Notes that the subtask was restored, forgotten or restarted without its neighbours. An
// unexplained `blame` explains nothing later.
void invariant_taint(struct model_world *w, uint32_t gid, struct invariant_blame blame);
// Returns what explains that the attempt consumed other inputs than those that count now.
struct invariant_blame invariant_mixing_blame(struct model_world *w, uint32_t attempt);
// Returns the last taint of a subtask, or a zeroed one.
struct invariant_taint invariant_subtask_taint(const struct model_world *w, uint32_t gid);
// Returns the last taint of a stage, unless all its finished attempts are newer; else a zeroed one.
struct invariant_taint invariant_stage_taint(const struct model_world *w, uint32_t stage);

#endif
