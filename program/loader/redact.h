// SPDX-License-Identifier: GPL-3.0-or-later
//
// Overrides as they may be stored or shown. Only simulated and public values are kept.
#ifndef RECOUP_LOADER_REDACT_H
#define RECOUP_LOADER_REDACT_H

#include "util/text.h"

#define SCENARIO_REDACTED "redacted"

// Whether a value is a number, a switch, or a size or duration in Flink's syntax.
bool scenario_is_quantity(const char *value);
// Whether an option's value is such a quantity, and its path names no password or the like.
bool scenario_value_is_public(const char *path, const char *value);
// Appends an override "PATH=VALUE" that gives the same runs as `set`. The value of a Flink option
// without an effect becomes "redacted" unless it is public, JVM options keep only -Xrs, and URLs
// lose credentials.
void scenario_set_redact(struct util_text *text, const char *set);
// Appends "PATH=V1,V2,..." without the credentials and the query of any URL in the list.
void scenario_list_redact(struct util_text *text, const char *list);
// Appends what scenario_set_redact does, as one word of a shell command.
void scenario_set_quote(struct util_text *text, const char *set);

#endif
