// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one judge: whether a scenario passes, fails, or cannot be told to do either. Every command
// that gives a verdict takes it from run_judge. docs/ci.md states the rules.
#ifndef RECOUP_EXPERIMENT_RUN_JUDGE_H
#define RECOUP_EXPERIMENT_RUN_JUDGE_H

#include "experiment/run/findings.h"
#include "experiment/run/many.h"
#include "experiment/run/tally.h"
#include "util/verdict.h"

struct run_judgement {            // starts zeroed; each line of the texts is a clause
    struct util_text reasons;     // why it fails
    struct util_text doubts;      // why it could not pass even without those
    struct util_text warnings;    // they change no verdict
    bool rejects_output;          // it is wrong or known to be at risk, and no file accepts that
    // The tally with the most such runs, or NULL. The cause and the seed are those of the most.
    const struct run_tally *wrong;
    enum model_root_cause wrong_cause;
    uint64_t wrong_seed;
};

// Judges n tallies of a scenario's runs, and adds to `judgement` the lines that it lacks. Of the
// scenario, only `expect` is read.
void run_judge(const struct scenario *scenario, const struct run_findings *findings,
               const struct run_tally *tallies, uint32_t n, struct run_judgement *judgement);
// The same with the findings of a scenario that was loaded from its files.
void run_judge_scenario(const struct scenario *scenario, const struct run_tally *tallies,
                        uint32_t n, struct run_judgement *judgement);
// Return the judgement of one run, and that of `recoup run --runs`. Their `wrong` is NULL.
struct run_judgement run_judge_run(const struct run_view *run);
struct run_judgement run_judge_many(const struct run_many *many);
// Adds the lines of another judgement.
void run_judgement_add(struct run_judgement *judgement, const struct run_judgement *other);
// Frees the texts. Accepts a zeroed judgement.
void run_judgement_release(struct run_judgement *judgement);

// Returns the verdict that follows from the lines.
enum util_verdict run_judgement_verdict(const struct run_judgement *judgement);
// Whether a run has passed one of its expectations, which takes more than not missing it.
bool run_passes(const struct run_view *run, const struct scenario_outcome *outcome);

// Appends each line of `added` behind `lead`, unless `lines` has it already. Several seeds, or
// several rows of a sweep, often have the same to say.
void run_add_new_lines(struct util_text *lines, const char *lead, const char *added);
// Returns the colour in which screens show a verdict.
enum util_color run_verdict_color(enum util_verdict verdict);
// Writes the members "verdict", "reasons", "doubts" and "risks".
void run_judgement_json(const struct run_judgement *judgement, struct util_json *json);

#endif
