// SPDX-License-Identifier: GPL-3.0-or-later
//
// The size of the damage in runs with wrong output, as the writer subtasks whose rows it affects.
#ifndef RECOUP_ADVICE_DAMAGE_H
#define RECOUP_ADVICE_DAMAGE_H

#include "fixes/cells/cell.h"

enum advice_damage_kind {
    ADVICE_DAMAGE_REPEATED, // by a run that finishes
    ADVICE_DAMAGE_LEFT,     // by a failed job, whose resubmission repeats them
    ADVICE_DAMAGE_MISSING,
    ADVICE_DAMAGE_KINDS
};

struct advice_damage_size { // over all failure types
    uint32_t runs;
    double mean;
    uint32_t largest;
};

struct advice_damage {
    struct advice_damage_size of[ADVICE_DAMAGE_KINDS];
    uint32_t writers; // of the job; 0 if it is unknown, or if the sizes count other subtasks
    // The short time at the end of the job in which a failure can make it finish with duplicates; 0
    // if that time is long, or is not at the end.
    double window_ns;
};

// Measures the damage in the cells of a variant. It makes no runs, and finds none for a fleet.
struct advice_damage advice_measure_damage(struct advise_job *job,
                                           const struct advise_variant *variant,
                                           const struct advise_cells *cells);

#endif
