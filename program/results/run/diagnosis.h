// SPDX-License-Identifier: GPL-3.0-or-later
//
// The cause of a bad outcome, as text and JSON. Every command prints it through these functions.
#ifndef RECOUP_RESULTS_RUN_DIAGNOSIS_H
#define RECOUP_RESULTS_RUN_DIAGNOSIS_H

#include "flink/hazards/catalogue.h"
#include "models/diagnosis.h"
#include "util/json.h"
#include "util/page.h"

// Returns a clause such as "a TaskManager was lost"; NULL for MODEL_INCIDENT_NONE.
const char *results_incident_phrase(enum model_incident incident);
// What a run with this diagnosis counts in splits_missing: "split" or "subtask".
const char *results_missing_unit(const struct model_diagnosis *diagnosis);
// Appends sentences that name the cause and say what happened when. Appends nothing for a good
// outcome.
void results_diagnosis_describe(const struct model_config *config,
                                const struct model_diagnosis *diagnosis, struct results_text *text);
// Writes the member "cause", which is null for a good outcome, into the open object.
void results_diagnosis_json(const struct model_diagnosis *diagnosis, struct results_json *json);

// Appends the message of an invariant violation, with its times in nanoseconds made readable.
void results_violation_message(const char *message, struct results_text *text);

// Returns what a root cause does, as a clause. `root` must be known.
const char *results_root_title(enum model_root_cause root);
// Appends sentences with the remedy of a root cause in this context. `root` must be known.
void results_root_remedy(const struct hazard_context *context, enum model_root_cause root,
                         struct results_text *text);

// The bad outcomes of several runs, by root cause. Zero-initialize it.
struct results_causes {
    uint32_t runs[MODEL_ROOT_COUNT];
};
// Lists the root causes that occurred, the most frequent first and an unknown one last. Returns
// their number.
uint32_t results_causes_sort(const struct results_causes *causes,
                             enum model_root_cause sorted[MODEL_ROOT_COUNT]);
// Appends " (K8S-RACE)" or " (K8S-RACE in 12, NO-RESTART in 3)". Appends nothing if no cause is
// known, as in results of earlier releases.
void results_causes_describe(const struct results_causes *causes, struct results_text *text);
// Prints a heading and a line for each cause, with its runs and its title; nothing without causes.
void results_causes_print(const struct results_causes *causes, struct results_page *page);
// Writes the array "causes", with name and runs, into the open object.
void results_causes_json(const struct results_causes *causes, struct results_json *json);

#endif
