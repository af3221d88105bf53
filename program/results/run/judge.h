// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one judge: whether a scenario passes, fails, or cannot be told to do either. Every command
// that gives a verdict takes it from results_judge. docs/ci.md states the rules.
#ifndef RECOUP_RESULTS_RUN_JUDGE_H
#define RECOUP_RESULTS_RUN_JUDGE_H

#include "results/run/findings.h"
#include "results/run/many.h"
#include "results/run/tally.h"
#include "util/verdict.h"

struct results_judgement {        // starts zeroed; each line of the texts is a clause
    struct results_text reasons;  // why it fails
    struct results_text doubts;   // why it could not pass even without those
    struct results_text warnings; // they change no verdict
    bool rejects_output;          // it is wrong or known to be at risk, and no file accepts that
    // The tally with the most such runs, or NULL. The cause and the seed are those of the most.
    const struct results_tally *wrong;
    enum model_root_cause wrong_cause;
    uint64_t wrong_seed;
};

// Judges n tallies of a scenario's runs, and adds to `judgement` the lines that it lacks. Of the
// scenario, only `expect` is read.
void results_judge(const struct scenario *scenario, const struct results_findings *findings,
                   const struct results_tally *tallies, uint32_t n,
                   struct results_judgement *judgement);
// The same with the findings of a scenario that was loaded from its files.
void results_judge_scenario(const struct scenario *scenario, const struct results_tally *tallies,
                            uint32_t n, struct results_judgement *judgement);
// Return the judgement of one run, and that of `recoup run --runs`. Their `wrong` is NULL.
struct results_judgement results_judge_run(const struct results_run *run);
struct results_judgement results_judge_many(const struct results_many *many);
// Adds the lines of another judgement.
void results_judgement_add(struct results_judgement *judgement,
                           const struct results_judgement *other);
// Frees the texts. Accepts a zeroed judgement.
void results_judgement_release(struct results_judgement *judgement);

// Returns the verdict that follows from the lines.
enum util_verdict results_judgement_verdict(const struct results_judgement *judgement);
// Whether a run has passed one of its expectations, which takes more than not missing it.
bool results_run_passes(const struct results_run *run, const struct scenario_outcome *outcome);

// Appends each line of `added` behind `lead`, unless `lines` has it already. Several seeds, or
// several rows of a sweep, often have the same to say.
void results_add_new_lines(struct results_text *lines, const char *lead, const char *added);
// Returns the colour in which screens show a verdict.
enum results_color results_verdict_color(enum util_verdict verdict);
// Writes the members "verdict", "reasons", "doubts" and "risks".
void results_judgement_json(const struct results_judgement *judgement, struct results_json *json);

#endif
