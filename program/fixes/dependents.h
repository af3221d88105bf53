// SPDX-License-Identifier: GPL-3.0-or-later
//
// The options that must move with a varied one, so that each row is a working configuration.
#ifndef RECOUP_FIXES_DEPENDENTS_H
#define RECOUP_FIXES_DEPENDENTS_H

#include "fixes/proposal.h"
#include "loader/sweep/sweep.h"

// Whether a sweep, which may be NULL, sets one of the timeouts that depend on each other in another
// way than by a list of durations. No other timeout can then follow it.
bool advise_has_unlisted_timeout(const struct scenario_sweep *sweep);
// Appends an axis of a sweep as an item of `axes` with the key `with-fixes`, if other options move
// with it.
void advise_draft_dependents(const struct proposal *proposal, const struct scenario_sweep *sweep,
                             const struct scenario_axis *axis, struct scenario_sweep_draft *axes);
// Whether a sweep, which may be NULL, varies an option of a restart strategy that the job has and
// that the fixes would replace.
bool advise_varies_restart_strategy(const struct hazard_context *context,
                                    const struct scenario_sweep *sweep);
// Whether a plan has the proposed timeouts, so that the others follow this one as in a sweep.
bool advise_links_timeout(const struct proposal *proposal, const struct hazard_report *plan,
                          const char *key);
// Appends the overrides of the options that follow if one option of a plan gets this value. Unless
// the plan links that option, these are only those that Flink requires.
void advise_list_dependents(const struct proposal *proposal, const struct hazard_report *plan,
                            const char *key, int64_t ns, struct hazard_overrides *sets);

#endif
