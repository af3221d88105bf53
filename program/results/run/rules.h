// SPDX-License-Identifier: GPL-3.0-or-later
//
// Applies the hazard catalogue to sets of runs: names the rules behind their invariant violations,
// and checks a value before it is recommended.
#ifndef RECOUP_RESULTS_RUN_RULES_H
#define RECOUP_RESULTS_RUN_RULES_H

#include "flink/hazards/catalogue.h"
#include "util/json.h"
#include "util/page.h"

struct results_violation {
    const char *invariant;
    const char *hazard; // the H-number; "": no known hazard explains it
    enum model_root_cause root; // unknown also if an earlier release stored an ambiguous number
    uint32_t runs;
    uint64_t seed; // of one of those runs
};

// Whether a violation is a record that missed its flush. That needs no crash and has its own fix,
// unlike the other violations of its rule.
bool results_is_late_flush(enum model_root_cause root, const char *invariant);
// results_root_title and results_root_remedy for a violation of `invariant`, which may be "".
const char *results_violation_title(enum model_root_cause root, const char *invariant);
void results_violation_remedy(const struct hazard_context *context, enum model_root_cause root,
                              const char *invariant, struct results_text *text);

// Appends one line per rule, with its name, frequency and remedy. `context` is NULL if the scenario
// is not available.
void results_violations_describe(const struct hazard_context *context,
                                 const struct results_violation *violations, uint32_t n,
                                 uint32_t total_runs, struct results_text *lines);
// The same, but a known issue has its remedy only with `has_remedy`.
void results_violations_list(const struct hazard_context *context,
                             const struct results_violation *violations, uint32_t n,
                             uint32_t total_runs, bool has_remedy, struct results_text *lines);
// Writes the violations as the member "findings". Their rules and fixes need a `context`.
void results_violations_json(const struct hazard_context *context,
                             const struct results_violation *violations, uint32_t n,
                             struct results_json *json);
// Prints each line as a paragraph, the first with `label`, and releases the lines.
void results_violations_print(struct results_page *page, const char *label, uint32_t indent,
                              struct results_text *lines);

// Returns the open finding whose fix replaces the value of `key`, or NULL.
const struct hazard_finding *results_rule_rejecting(const struct hazard_report *report,
                                                    const char *key);
// Returns whether a finding is open although its rule was not open in `before`.
bool results_rule_is_new(const struct hazard_finding *finding, const struct hazard_report *before);

// The context of a run's scenario, with what the run has shown about the job.
struct results_run;
struct hazard_context results_run_context(const struct results_run *run);

#endif
