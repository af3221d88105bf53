// SPDX-License-Identifier: GPL-3.0-or-later
//
// The advice as text and JSON. The screen gives the answer, and page->style.verbose adds the rest.
#ifndef RECOUP_ADVISOR_ADVISE_TEXT_TEXT_H
#define RECOUP_ADVISOR_ADVISE_TEXT_TEXT_H

#include "advisor/advise/write.h"
#include "util/json.h"

// Appends the advice as a screen of text. `write` is NULL without --write.
void advice_print(const struct advice *advice, const struct advice_write *write,
                  struct results_page *page);
// Appends the warnings that open that screen.
void advice_print_warnings(const struct advice *advice, struct results_page *page);
// Appends its headline. `subject` names the job or the jobs.
void advice_print_headline(const struct advice *advice, const char *subject,
                           struct results_page *page);
// Appends its table of the failure types.
void advice_print_effects(const struct advice *advice, struct results_page *page);
// Appends the choice between failed jobs and duplicate rows, if the user has one.
void advice_print_duplicates(const struct advice *advice, struct results_page *page);
// Writes the same as the members `duplicates` and `sink_choice` into the open JSON object.
void advice_duplicates_json(const struct advice *advice, struct results_json *json);
// Appends sentences on the runs that still end badly or late with the recommended options.
void advice_describe_remaining(const struct advice *advice, struct results_text *text);
// Appends the lines after the options: remedies, remaining risks and costs, and assumptions.
void advice_print_remainder(const struct advice *advice, bool offers_write, uint32_t remedies_max,
                            struct results_page *page);
// Why the costliest type of failure costs so much if it is a loss of TaskManagers, as a clause.
const char *advice_explain_worker_loss(const struct advice *advice);
// Appends that reason and a table of the best remedies, of which there must be one.
void advice_print_remedies(const struct advice *advice, uint32_t rows_max,
                           struct results_page *page);
// Writes the member `remedies` into the open JSON object.
void advice_remedies_json(const struct advice *advice, struct results_json *json);
// Appends the alternatives and the method, for --verbose.
void advice_print_details(const struct advice *advice, struct results_page *page);
// Appends a sentence on an alternative and its simulated effect, with its options and costs if
// `has_details`.
void advice_describe_alternative(const struct advice_alternative *alternative, bool has_details,
                                 const struct results_style *style, struct results_text *text);
// Whether the user must act on a risk: an error that no option fixes, or a fix that is held back.
bool advice_is_blocking(const struct advice *advice, const struct hazard_finding *risk);

// Appends what was written, and what is left to do by hand. Appends nothing if no file was written
// because of a problem.
void advice_print_written(const struct advice *advice, const struct advice_write *write,
                          struct results_page *page);
// Writes the same as the member `written` into the open object.
void advice_written_json(const struct advice *advice, const struct advice_write *write,
                         struct results_json *json);

// Writes deaths, no_failure and the facts of the headline into the open JSON object.
void advice_effects_json(const struct advice *advice, struct results_json *json);
// Writes suppressions, withheld, risks and not_modelled into the open JSON object.
void advice_caveats_json(const struct advice *advice, struct results_json *json);
// Appends the advice as one JSON object; see docs/results.md. `write` may be NULL.
void advice_json(const struct advice *advice, const struct advice_write *write,
                 struct results_text *text);
// Prints a table of a crash with high availability alone and with job recovery, if both ran.
void advice_print_recovery(const struct advice *advice, struct results_page *page);
// Writes the same as the member "job_recovery".
void advice_recovery_json(const struct advice *advice, struct results_json *json);

#endif
