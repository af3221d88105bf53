// SPDX-License-Identifier: GPL-3.0-or-later
//
// Carries a diagnosis from where something goes wrong to where the job fails of it. A TaskManager
// can release a partition an hour before a consumer asks for it.
#ifndef RECOUP_MODELS_INCIDENTS_H
#define RECOUP_MODELS_INCIDENTS_H

#include "models/diagnosis.h"
#include "models/result.h"
#include "sim/arena.h"

struct model_world;

struct model_incidents {
    struct sim_chunks list;       // struct model_diagnosis
    struct sim_chunks of_attempt; // 1 + index in `list`, or 0; up to the last attempt that has one
    struct model_diagnosis failure; // behind the task failure that the master is handling
    struct model_diagnosis release; // behind the releases that it orders; none for consumed inputs
    struct model_diagnosis outcome; // of the run
    enum model_root_cause loss_roots[MODEL_CAUSE_COUNT]; // as in struct model_result
};

// Allocates nothing, so a run without faults pays nothing.
void incidents_init(struct model_world *w);
// Returns a diagnosis with the present time.
struct model_diagnosis incident_now(const struct model_world *w, enum model_incident incident,
                                    enum model_root_cause root);
// Records why an attempt fails or its partition is gone. Out of memory sets w->error.
void incident_mark(struct model_world *w, uint32_t attempt, struct model_diagnosis diagnosis);
// Returns what was last recorded for the attempt, or a zeroed diagnosis.
struct model_diagnosis incident_of(const struct model_world *w, uint32_t attempt);
// Ends the job as FAILED, because the restart strategy refuses a restart after this incident.
void incident_fails_job(struct model_world *w, struct model_diagnosis diagnosis);

#endif
