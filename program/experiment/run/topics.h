// SPDX-License-Identifier: GPL-3.0-or-later
//
// Help for the identifiers that results contain.
#ifndef RECOUP_EXPERIMENT_RUN_TOPICS_H
#define RECOUP_EXPERIMENT_RUN_TOPICS_H

#include "hazards/catalogue.h"
#include "models/invariants.h"
#include "util/page.h"

// Explains a rule, an H-number, an invariant, a fingerprint layer, a metric, a cause of lost work
// or a Flink option. Returns false and prints nothing if `name` is none of these.
bool run_print_topic(const char *name, struct util_page *page);
// Whether a known issue can explain a violation of the invariant.
bool run_can_violate(const struct hazard *hazard, const struct model_invariant_info *invariant);

#endif
