// SPDX-License-Identifier: GPL-3.0-or-later
//
// A probe is an additional master that opens the log as it is now. It takes no simulated time,
// and its own writes do not reach the storage, so it changes nothing in the run.
#ifndef RECOUP_MODELS_CHECKS_PROBE_H
#define RECOUP_MODELS_CHECKS_PROBE_H

#include "models/world.h"

enum probe_kind {
    PROBE_SUCCESSOR,
    PROBE_OTHER_JOB, // with a greater epoch
    PROBE_OLD_EPOCH,
};

struct probe {
    // Set by the caller. `on_action` gets every command, and `on_end` the final state. Both may be
    // NULL.
    struct model_world *w;
    void (*on_action)(struct probe *probe, const struct recoup_action *action);
    void (*on_end)(struct probe *probe);

    struct recoup_job *job;          // valid in the callbacks
    int error;                       // of RECOVERY_FAILED
    bool is_stalled;                 // the replay neither ended nor failed
    bool has_changed_log;            // it appended to a file, or removed one of another master
    char claim[MODEL_FILE_NAME_MAX]; // the last file that it created, unless it removed that
};

// Runs a probe until it has applied or rejected the log. Out of memory sets w->error.
void probe_run(struct probe *probe, enum probe_kind kind);

#endif
