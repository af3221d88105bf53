// SPDX-License-Identifier: GPL-3.0-or-later
//
// What is known about the output of a job after a recovery. No list of faults is complete, so an
// output is never assumed to be right:
//
//     can be wrong   A known issue applies.
//     not tested     Anything else. A similar job that had the right rows on Flink is named, but it
//                    is no test of the user's job.
//
// The verdict is about the configuration with the fixes of `plan`, which may be NULL.
#ifndef RECOUP_HAZARDS_VERDICT_H
#define RECOUP_HAZARDS_VERDICT_H

#include "hazards/catalogue.h"
#include "util/json.h"
#include "util/page.h"

// Whether a plan recovers more writers: it enables job recovery or shortens the snapshot pause.
bool hazard_plan_needs_verdict(const struct hazard_context *context,
                               const struct hazard_report *plan);
// Appends the verdict in up to three sentences.
void hazard_describe_verdict(const struct hazard_context *context, const struct hazard_report *plan,
                             struct util_text *text);
// Prints them as a paragraph, if the plan needs them.
void hazard_print_verdict(const struct hazard_context *context, const struct hazard_report *plan,
                          struct util_page *page);
// Writes the member `output` into the open object.
void hazard_verdict_json(const struct hazard_context *context, const struct hazard_report *plan,
                         struct util_json *json);

#endif
