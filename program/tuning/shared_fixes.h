// SPDX-License-Identifier: GPL-3.0-or-later
//
// All configurations of a sweep get the fixes of the job as written. This finds the axes whose
// values would need other fixes.
#ifndef RECOUP_TUNING_SHARED_FIXES_H
#define RECOUP_TUNING_SHARED_FIXES_H

#include "fixes/cells/job.h"

// Whether the fixes of an open job suit all values on the axes of a sweep. If they do not,
// `problem` gets a message with the commands to use instead.
bool tuning_can_share_fixes(const struct advise_job *job, const struct scenario_sweep *sweep,
                            struct util_text *problem);

#endif
