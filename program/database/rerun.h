// SPDX-License-Identifier: GPL-3.0-or-later
//
// Making a recorded run again from what the database holds: the canonical text of its point and its
// seed. Whether that succeeded is not a matter of trust: the fingerprint must be the recorded one.
#ifndef RECOUP_DATABASE_RERUN_H
#define RECOUP_DATABASE_RERUN_H

#include "loader/scenario.h"
#include "models/result.h"
#include "sim/trace.h"
#include "util/text.h"

// A scenario file with the values of a canonical text ("path = value" lines); without name, seed
// and expectations. False when the text is not one.
bool database_rerun_scenario(const char *canonical, struct util_text *yaml);

// Runs the scenario of `canonical` with `seed`, observed by `trace`. Fills `result` (zeroed, to be
// released). True when its fingerprint is `fingerprint` (32 hexadecimal digits); else `why` says in
// a sentence what is different.
bool database_rerun(const char *canonical, uint64_t seed, const char *fingerprint,
                    const struct sim_trace *trace, struct model_result *result,
                    struct util_text *why);

#endif
