// SPDX-License-Identifier: GPL-3.0-or-later
//
// The cause of a bad outcome, as text and JSON. Every command prints it through these functions.
#ifndef RECOUP_EXPERIMENT_RUN_DIAGNOSIS_H
#define RECOUP_EXPERIMENT_RUN_DIAGNOSIS_H

#include "hazards/catalogue.h"
#include "models/diagnosis.h"
#include "util/json.h"
#include "util/page.h"

// Returns a clause such as "a TaskManager was lost"; NULL for MODEL_INCIDENT_NONE.
const char *run_incident_phrase(enum model_incident incident);
// What a run with this diagnosis counts in splits_missing: "split" or "subtask".
const char *run_missing_unit(const struct model_diagnosis *diagnosis);
// Appends sentences that name the cause and say what happened when. Appends nothing for a good
// outcome.
void run_diagnosis_describe(const struct model_config *config,
                            const struct model_diagnosis *diagnosis, struct util_text *text);
// Writes the member "cause", which is null for a good outcome, into the open object.
void run_diagnosis_json(const struct model_diagnosis *diagnosis, struct util_json *json);

// Appends the message of an invariant violation, with its times in nanoseconds made readable.
void run_violation_message(const char *message, struct util_text *text);

// Returns what a root cause does, as a clause. `root` must be known.
const char *run_root_title(enum model_root_cause root);
// Appends sentences with the remedy of a root cause in this context. `root` must be known.
void run_root_remedy(const struct hazard_context *context, enum model_root_cause root,
                     struct util_text *text);

// The bad outcomes of several runs, by root cause. Zero-initialize it.
struct run_causes {
    uint32_t runs[MODEL_ROOT_COUNT];
};
// Lists the root causes that occurred, the most frequent first and an unknown one last. Returns
// their number.
uint32_t run_causes_sort(const struct run_causes *causes,
                         enum model_root_cause sorted[MODEL_ROOT_COUNT]);
// Appends " (K8S-RACE)" or " (K8S-RACE in 12, NO-RESTART in 3)". Appends nothing if no cause is
// known, as in results of earlier releases.
void run_causes_describe(const struct run_causes *causes, struct util_text *text);
// Prints a heading and a line for each cause, with its runs and its title; nothing without causes.
void run_causes_print(const struct run_causes *causes, struct util_page *page);
// Writes the array "causes", with name and runs, into the open object.
void run_causes_json(const struct run_causes *causes, struct util_json *json);

#endif
