// SPDX-License-Identifier: GPL-3.0-or-later
//
// Overrides as they may be stored or shown. Only values that the simulation uses are kept.
#ifndef RECOUP_SCENARIOS_LOADER_REDACT_H
#define RECOUP_SCENARIOS_LOADER_REDACT_H

#include "util/text.h"

#define SCENARIO_REDACTED "redacted"

// Appends an override "PATH=VALUE" that gives the same runs as `set`. The value of a Flink option
// without an effect becomes "redacted", JVM options keep only -Xrs, and URLs lose credentials.
void scenario_set_redact(struct results_text *text, const char *set);
// Appends "PATH=V1,V2,..." without the credentials and the query of any URL in the list.
void scenario_list_redact(struct results_text *text, const char *list);
// Appends what scenario_set_redact does, as one word of a shell command.
void scenario_set_quote(struct results_text *text, const char *set);

#endif
