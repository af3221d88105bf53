// SPDX-License-Identifier: GPL-3.0-or-later
//
// A run as JSON: one object in a fixed order, integers only, schema 1.
#ifndef RECOUP_RESULTS_RUN_RESULT_JSON_H
#define RECOUP_RESULTS_RUN_RESULT_JSON_H

#include "results/run/run.h"
#include "util/text.h"

// Appends the object and a line feed.
void results_run_json(const struct results_run *run, struct results_text *text);

#endif
