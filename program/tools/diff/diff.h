// SPDX-License-Identifier: GPL-3.0-or-later
//
// The first event in which two runs differ: the trails' points are compared, then the events of a
// window behind the last equal point, for which both runs are gone back to.
#ifndef RECOUP_TOOLS_DIFF_DIFF_H
#define RECOUP_TOOLS_DIFF_DIFF_H

#include "tools/diff/side.h"

enum diff_status {
    DIFF_EQUAL,
    DIFF_DIFFERENT,     // other scenarios, settings, seeds or versions: they may differ
    DIFF_CONTRADICTORY, // the same of all these: they must not
    DIFF_A,             // the side could not be recorded; `status` of it says why
    DIFF_B
};

struct diff {
    struct diff_side *a; // both open
    struct diff_side *b;
    enum diff_side_status status; // after DIFF_A or _B
};

// Compares and appends what is to be told.
enum diff_status diff_run(struct diff *diff, struct util_text *text);

#endif
