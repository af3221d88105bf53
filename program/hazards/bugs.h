// SPDX-License-Identifier: GPL-3.0-or-later
//
// The defects in Flink's code that cause known issues, with what a Flink committer needs to fix
// them. Defaults, documented limits, deployment errors and properties of connectors are not bugs.
#ifndef RECOUP_HAZARDS_BUGS_H
#define RECOUP_HAZARDS_BUGS_H

#include "hazards/catalogue.h"

#define HAZARD_BUG_METHODS_MAX 2u
// The releases in whose source the methods with a range of versions were compared.
#define HAZARD_BUG_VERSIONS_READ "1.20.0, 1.20.5, 2.0.0, 2.1.0, 2.2.0 and 2.3.0"

struct hazard_bug {
    const char *rule;       // the known issue that the scenario reports
    const char *other_rule; // another known issue with the same cause; may be NULL
    const char *methods[HAZARD_BUG_METHODS_MAX]; // "Class#method"
    const char *versions;
    const char *change;   // what Flink should do instead, in sentences
    const char *scenario; // its name in scenarios/bugs/; NULL: the bug is not simulated
    const char *policy;   // "KEY=VALUE" of `hardened` that fixes the scenario; NULL: none does
    const char *policy_limit; // where the policy does not help, in a sentence; may be NULL
    bool is_absent_from_hardened; // it has no policy, because only Flink's profiles imitate it
};

// The bug of a known issue that follows `previous`, or its first one for NULL. Returns NULL after
// the last one.
const struct hazard_bug *hazard_bug_next(const struct hazard *hazard,
                                         const struct hazard_bug *previous);

#endif
