// SPDX-License-Identifier: GPL-3.0-or-later
//
// Baselines that have lost their scenario, and so guard nothing.
//
// Only a check of a folder looks for them: in the folder of --baselines, or else in every folder of
// baselines that a scenario in or below that folder would use. One above the checked folder also
// serves other scenarios, so the whole tree that it serves is searched for the owners. In the
// folder of --baselines, the path that a baseline records shows which check it belongs to.
#ifndef RECOUP_CAMPAIGNS_REGRESSION_ORPHANS_H
#define RECOUP_CAMPAIGNS_REGRESSION_ORPHANS_H

#include "campaigns/regression/check.h"

struct campaign_orphan {
    char *path;
    struct campaign_check_report report; // has the name, and what became of the scenario
    // --baselines can serve any folder, and the baseline records no path in a checked one.
    bool may_be_in_use;
    uint64_t device, inode;
    bool is_owned; // only during the search
};

struct campaign_orphans {
    struct campaign_orphan *list;
    uint32_t count, capacity;
    char message[512]; // after a failure
};

// Finds those of a prepared check. Returns false with a `message` if a folder cannot be searched;
// the list is then empty. It must be released in both cases.
bool campaign_orphans_find(struct campaign_orphans *orphans, const struct campaign_check *check);
// Completes and returns the report of one. A check of another folder may use it, so it may be
// skipped.
struct campaign_check_report *campaign_orphan_report(struct campaign_orphan *orphan);
// Frees the list. Accepts a zeroed one.
void campaign_orphans_release(struct campaign_orphans *orphans);

#endif
