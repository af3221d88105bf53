// SPDX-License-Identifier: GPL-3.0-or-later
//
// The causes of lost work in Flink's terms, and the known issue behind each.
#ifndef RECOUP_EXPERIMENT_RUN_LOSS_CAUSES_H
#define RECOUP_EXPERIMENT_RUN_LOSS_CAUSES_H

#include "hazards/catalogue.h"
#include "models/result.h"

// Returns a phrase that fits one attempt or many, such as "finished after the last snapshot".
const char *run_loss_phrase(enum model_cause cause);
// The same in a few words, for the legend of a chart.
const char *run_loss_label(enum model_cause cause);
// Returns the rule of run_loss_rule as a root cause; MODEL_ROOT_UNKNOWN if it is not one.
enum model_root_cause run_loss_root(const struct model_config *config,
                                    const struct model_result *result, enum model_cause cause);
// Returns the rule behind a cause, or NULL if the cause alone identifies none. The context has a
// scenario, `lint` is its report from hazard_lint, and `result` is that of the run.
const struct hazard *run_loss_rule(const struct hazard_context *context,
                                   const struct hazard_report *lint,
                                   const struct model_result *result, enum model_cause cause);

#endif
