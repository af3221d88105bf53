// SPDX-License-Identifier: GPL-3.0-or-later
//
// Whether one run, or many, pass their scenario's `expect`. What fails nothing but keeps them from
// passing is a doubt.
#ifndef RECOUP_RESULTS_RUN_JUDGE_H
#define RECOUP_RESULTS_RUN_JUDGE_H

#include "results/run/many.h"
#include "util/verdict.h"

// Appends a line if the cluster would not start, and one if no run can show the `outcome` that
// `expect` states. Returns whether it did. `heap_bytes` is the most that a run needed.
bool results_doubt_scenario(const struct scenario *scenario, uint64_t heap_bytes,
                            struct results_text *lines);
// Whether a run has passed one of its expectations, which takes more than not missing it.
bool results_run_passes(const struct results_run *run, const struct scenario_outcome *outcome);

// Judge one run or many, and append a line for each doubt unless `doubts` is NULL.
enum util_verdict results_run_judge(const struct results_run *run, struct results_text *doubts);
enum util_verdict results_many_judge(const struct results_many *many,
                                     const struct results_many_summary *summary,
                                     struct results_text *doubts);

// Returns the colour in which screens show a verdict.
enum results_color results_verdict_color(enum util_verdict verdict);
// Writes the members "verdict" and "doubts", and releases the doubts.
void results_verdict_json(enum util_verdict verdict, struct results_text *doubts,
                          struct results_json *json);

#endif
