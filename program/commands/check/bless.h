// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup bless`: accepts what scenarios do now as their baselines, with a reason, and shows first
// what that changes.
#ifndef RECOUP_COMMANDS_CHECK_BLESS_H
#define RECOUP_COMMANDS_CHECK_BLESS_H

#include "commands/check/check.h"

enum check_bless_status {
    CHECK_BLESS_UNCHANGED, // the baseline says so already; nothing is written
    CHECK_BLESS_WRITTEN,
    CHECK_BLESS_REFUSED, // it fails its expectations, or changed more than allowed
    CHECK_BLESS_IN_DOUBT, // the job may damage its rows, so nothing is written
    CHECK_BLESS_FAILED,  // the run or the file failed
    CHECK_BLESS_INTERRUPTED
};

struct check_bless {
    const struct check *check;
    const char *why;
    bool order_only;       // refuse where more than the order of events changed
    bool dry_run;          // show, and write nothing
    const uint64_t *seeds; // to cover; NULL: those of a baseline of single seeds
    uint32_t n_seeds;      // at most SCENARIO_BASELINE_RUNS_MAX
    uint64_t unique;       // a process id, for temporary names
    struct sim_arena *arena;
    uint32_t runs;    // of a statistical baseline; 0: it keeps its kind and size, or gets 200
    int64_t pause_ns; // of such a baseline; 0: it keeps its pause, or gets the assumed one
    uint32_t workers; // that share its runs
    const struct pool_events *events;
};

// Runs the scenario and, unless something speaks against it, replaces its baseline. Appends what
// changed, and why nothing was written, to `text`.
enum check_bless_status check_bless_one(const struct check_bless *bless, struct check_item *item,
                                        struct util_text *text);

#endif
