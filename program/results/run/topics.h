// SPDX-License-Identifier: GPL-3.0-or-later
//
// Help for the identifiers that results contain.
#ifndef RECOUP_RESULTS_RUN_TOPICS_H
#define RECOUP_RESULTS_RUN_TOPICS_H

#include "flink/hazards/catalogue.h"
#include "models/invariants.h"
#include "util/page.h"

// Explains a rule, an H-number, an invariant, a fingerprint layer, a metric, a cause of lost work
// or a Flink option. Returns false and prints nothing if `name` is none of these.
bool results_print_topic(const char *name, struct results_page *page);
// Whether a known issue can explain a violation of the invariant.
bool results_can_violate(const struct hazard *hazard, const struct model_invariant_info *invariant);

#endif
