// SPDX-License-Identifier: GPL-3.0-or-later
//
// The outcome of a run as text and JSON.
#ifndef RECOUP_TOOLS_POSTMORTEM_OUTCOME_PRINT_H
#define RECOUP_TOOLS_POSTMORTEM_OUTCOME_PRINT_H

#include "tools/postmortem/outcome.h"
#include "util/json.h"

// Appends the headline, the job's ID and times, and the lost work.
void outcome_print_summary(const struct outcome *outcome, const struct story *story,
                           const struct story_run *run, struct util_text *text);
// Appends the causes with their evidence.
void outcome_print_causes(const struct outcome *outcome, struct util_text *text);
// Appends the remedies and the options to paste.
void outcome_print_remedies(struct outcome *outcome, struct util_text *text);
// Appends an indented line of a log, with its file and line number, if there is one.
void outcome_print_quote(struct outcome_quote quote, struct util_text *text);
// Appends "13:05:12.345", in the time zone of the log.
void outcome_print_clock(int64_t ms, struct util_text *text);
// Appends "2026-12-18".
void outcome_print_date(int64_t ms, struct util_text *text);

// Writes the outcome of a run as an object.
void outcome_json(struct outcome *outcome, const struct story *story, const struct story_run *run,
                  struct util_json *json);
// Writes the array "causes" into the open object.
void outcome_causes_json(const struct outcome *outcome, struct util_json *json);
// Writes the members "remedy" and "settings".
void outcome_remedies_json(struct outcome *outcome, struct util_json *json);

#endif
