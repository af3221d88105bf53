// SPDX-License-Identifier: GPL-3.0-or-later
//
// A sweep whose only setting is the configuration file. Its conditions, usually the failure types,
// do not get a choice each. One file is best for all of them, or none is.
#ifndef RECOUP_TUNING_CHOICE_COMPARISON_H
#define RECOUP_TUNING_CHOICE_COMPARISON_H

#include "tuning/choice/ranking.h"

#define COMPARISON_FILES_MAX 16u // each is rated against all others

struct comparison_objection {      // what the rules say of a file; each rule may be NULL
    const struct hazard *blocking; // no job starts, so its runs show nothing
    const struct hazard *damage;   // makes the output wrong, and no file accepts that
    const struct hazard *setting; // that rules out one of its values, as in any other sweep
    bool limits_duplicates;       // a comment accepts only those of the job as written
};

// A file is the index of a value on the axis, and a case that of a condition.
struct comparison {
    const struct grid *grid;        // borrowed; NULL if the sweep is no such comparison
    const struct ranking *rankings; // borrowed; by case
    uint32_t axis, n_files;
    uint32_t base;     // the job as written, or else the first file
    bool has_own_base; // the former
    // Neither of these two is a file that a rule rules out.
    uint32_t leader;   // that others clearly beat in the fewest cases
    uint32_t best;     // the leader if nothing beats it; otherwise GRID_NONE
    struct comparison_objection objections[COMPARISON_FILES_MAX]; // by file
};

// Compares the files of a grid, if it is such a sweep and all of them have runs in all cases.
struct comparison comparison_of(const struct grid *grid, const struct ranking *rankings);
// The rule that rules a file out, or NULL. An objection that applies to all files rules out none.
const struct hazard *comparison_rejecting_rule(const struct comparison *comparison, uint32_t file);
// The point of a file in a case, as an index in the grid of that case; or GRID_NONE.
uint32_t comparison_index(const struct comparison *comparison, uint32_t in_case, uint32_t file);
// That point itself.
const struct grid_point *comparison_point(const struct comparison *comparison, uint32_t in_case,
                                          uint32_t file);
// Rates the change from one file to another in a case.
struct rating comparison_rate(const struct comparison *comparison, uint32_t in_case, uint32_t from,
                              uint32_t to);
// The number of cases in which that change has this overall state.
uint32_t comparison_count(const struct comparison *comparison, uint32_t from, uint32_t to,
                          enum claim_state state);

#endif
