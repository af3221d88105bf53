// SPDX-License-Identifier: GPL-3.0-or-later
//
// What job recovery itself gains after a crash, compared with high availability alone.
#ifndef RECOUP_ADVISOR_ADVISE_RECOVERY_H
#define RECOUP_ADVISOR_ADVISE_RECOVERY_H

#include "advisor/advise/advice.h"

// The change that disables job recovery because it does harm. Its rule is SINK-TWICE, or else
// TUNING, since only the runs show that.
struct hazard_finding advice_recovery_removal(const struct hazard_context *context,
                                              enum advice_recovery_removal reason);
// If job recovery would be rejected with the current snapshot pause, gives a choice one with which
// it helps.
void advice_choose_snapshot_pause(struct advice *advice, struct advice_choice *choice);
// Returns why the job is better off without the job recovery that the user has enabled, if it is.
enum advice_recovery_removal advice_review_recovery(struct advice *advice,
                                                    const struct advice_choice *choice);
// Fills `recovery` from the plan. A part of advice_find.
void advice_measure_recovery(struct advice *advice);

// Whether the job, with the options of a plan, is better off without job recovery after a crash.
bool advice_recovery_loses(struct advice *advice, const struct hazard_report *plan);

#endif
