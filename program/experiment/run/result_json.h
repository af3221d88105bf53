// SPDX-License-Identifier: GPL-3.0-or-later
//
// A run as JSON: one object in a fixed order, integers only, schema 1.
#ifndef RECOUP_EXPERIMENT_RUN_RESULT_JSON_H
#define RECOUP_EXPERIMENT_RUN_RESULT_JSON_H

#include "experiment/run/run.h"
#include "util/text.h"

// Appends the object and a line feed.
void run_view_json(const struct run_view *run, struct util_text *text);

#endif
