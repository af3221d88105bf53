// SPDX-License-Identifier: GPL-3.0-or-later
//
// What moves with an option that the user varies, so that its rows are those of the default sweep:
// the timeouts that depend on a timeout, and job recovery for a setting of the event log.
#ifndef RECOUP_ADVISOR_ADVISE_DEPENDENTS_H
#define RECOUP_ADVISOR_ADVISE_DEPENDENTS_H

#include "advisor/advise/advice.h"

// Whether an axis sets a timeout that others depend on, but does not list its values. The others
// cannot move with it then, so the advice must leave them alone.
bool advice_has_unlisted_timeout(const struct advise_input *input);
// Appends the keys `values` and `with-fixes` of the input's axis with this index, which varies the
// option `key`. Returns false, and appends nothing, if no option moves with it.
bool advice_write_dependents(struct advice *advice, uint32_t index, const char *key,
                             struct results_text *text);
// Whether the input varies a setting of the event log, for which the plan leaves no job recovery.
bool advice_needs_recovery_axis(const struct advice *advice);
// Appends an axis that adds rows with job recovery and its fixes.
void advice_write_recovery_axis(struct advice *advice, struct results_text *text);

#endif
