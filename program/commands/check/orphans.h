// SPDX-License-Identifier: GPL-3.0-or-later
//
// Baselines that have lost their scenario, and so guard nothing.
//
// Only a check of a folder looks for them: in the folder of --baselines, or else in every folder of
// baselines that a scenario in or below that folder would use. One above the checked folder also
// serves other scenarios, so the whole tree that it serves is searched for the owners. In the
// folder of --baselines, the path that a baseline records shows which check it belongs to.
#ifndef RECOUP_COMMANDS_CHECK_ORPHANS_H
#define RECOUP_COMMANDS_CHECK_ORPHANS_H

#include "commands/check/check.h"

struct check_orphan {
    char *path;
    struct check_report report; // has the name, and what became of the scenario
    // --baselines can serve any folder, and the baseline records no path in a checked one.
    bool may_be_in_use;
    uint64_t device, inode;
    bool is_owned; // only during the search
};

struct check_orphans {
    struct check_orphan *list;
    uint32_t count, capacity;
    char message[512]; // after a failure
};

// Finds those of a prepared check. Returns false with a `message` if a folder cannot be searched;
// the list is then empty. It must be released in both cases.
bool check_orphans_find(struct check_orphans *orphans, const struct check *check);
// Completes and returns the report of one. A check of another folder may use it, so it may be
// skipped.
struct check_report *check_orphan_report(struct check_orphan *orphan);
// Frees the list. Accepts a zeroed one.
void check_orphans_release(struct check_orphans *orphans);

#endif
