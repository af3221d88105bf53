// SPDX-License-Identifier: GPL-3.0-or-later
//
// The first event in which two runs differ: the trails' points are compared, then the events of a
// window behind the last equal point, for which both runs are gone back to.
#ifndef RECOUP_CAMPAIGNS_TRAIL_DIFF_H
#define RECOUP_CAMPAIGNS_TRAIL_DIFF_H

#include "campaigns/trail/side.h"

enum campaign_diff_status {
    CAMPAIGN_DIFF_EQUAL,
    CAMPAIGN_DIFF_DIFFERENT,     // other scenarios, settings, seeds or versions: they may differ
    CAMPAIGN_DIFF_CONTRADICTORY, // the same of all these: they must not
    CAMPAIGN_DIFF_A,             // the side could not be recorded; `status` of it says why
    CAMPAIGN_DIFF_B
};

struct campaign_diff {
    struct campaign_side *a; // both open
    struct campaign_side *b;
    enum campaign_side_status status; // after CAMPAIGN_DIFF_A or _B
};

// Compares and appends what is to be told.
enum campaign_diff_status campaign_diff_run(struct campaign_diff *diff, struct results_text *text);

#endif
