// SPDX-License-Identifier: GPL-3.0-or-later
//
// Applies the hazard catalogue to sets of runs: names the rules behind their invariant violations,
// and checks a value before it is recommended.
#ifndef RECOUP_EXPERIMENT_RUN_RULES_H
#define RECOUP_EXPERIMENT_RUN_RULES_H

#include "hazards/catalogue.h"
#include "util/json.h"
#include "util/page.h"

struct run_violation {
    const char *invariant;
    const char *hazard; // the H-number; "": no known hazard explains it
    enum model_root_cause root; // unknown also if an earlier release stored an ambiguous number
    uint32_t runs;
    uint64_t seed; // of one of those runs
};

// Whether a violation is a record that missed its flush. That needs no crash and has its own fix,
// unlike the other violations of its rule.
bool run_is_late_flush(enum model_root_cause root, const char *invariant);
// run_root_title and run_root_remedy for a violation of `invariant`, which may be "".
const char *run_violation_title(enum model_root_cause root, const char *invariant);
void run_violation_remedy(const struct hazard_context *context, enum model_root_cause root,
                          const char *invariant, struct util_text *text);

// Appends one line per rule, with its name, frequency and remedy. `context` is NULL if the scenario
// is not available.
void run_violations_describe(const struct hazard_context *context,
                             const struct run_violation *violations, uint32_t n,
                             uint32_t total_runs, struct util_text *lines);
// The same, but a known issue has its remedy only with `has_remedy`.
void run_violations_list(const struct hazard_context *context,
                         const struct run_violation *violations, uint32_t n, uint32_t total_runs,
                         bool has_remedy, struct util_text *lines);
// Writes the violations as the member "findings". Their rules and fixes need a `context`.
void run_violations_json(const struct hazard_context *context,
                         const struct run_violation *violations, uint32_t n,
                         struct util_json *json);
// Prints each line as a paragraph, the first with `label`, and releases the lines.
void run_violations_print(struct util_page *page, const char *label, uint32_t indent,
                          struct util_text *lines);

// Returns the open finding whose fix replaces the value of `key`, or NULL.
const struct hazard_finding *run_rule_rejecting(const struct hazard_report *report,
                                                const char *key);
// Returns whether a finding is open although its rule was not open in `before`.
bool run_rule_is_new(const struct hazard_finding *finding, const struct hazard_report *before);

// The context of a run's scenario, with what the run has shown about the job.
struct run_view;
struct hazard_context run_context(const struct run_view *run);

#endif
