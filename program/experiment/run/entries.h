// SPDX-License-Identifier: GPL-3.0-or-later
//
// A judgement is a list of entries, from which the verdict follows. Decisions read the kind of an
// entry. Its text is only shown.
#ifndef RECOUP_EXPERIMENT_RUN_ENTRIES_H
#define RECOUP_EXPERIMENT_RUN_ENTRIES_H

#include "models/diagnosis.h"
#include "util/json.h"
#include "util/verdict.h"

// The words of the entries that only count runs which end badly.
#define RUN_WRONG_RUNS "wrong output in "
#define RUN_FAILED_RUNS "fail or hang"
#define RUN_BAD_RUNS "do not finish with the right output"

enum run_effect {
    RUN_REASON,  // why the scenario fails
    RUN_DOUBT,   // why it could not pass even without those
    RUN_WARNING, // changes no verdict
    RUN_EFFECTS
};

enum run_entry_kind {
    // Reasons.
    RUN_ENTRY_WRONG_OUTPUT, // in finished runs, or by a rule, and no file accepts it
    RUN_ENTRY_MISSED,       // an expectation
    RUN_ENTRY_BUG,          // in Recoup
    RUN_ENTRY_STORED_REASON,
    // Doubts.
    RUN_ENTRY_INCOMPLETE,       // runs are missing, or stopped at the event limit
    RUN_ENTRY_OBSTACLE,         // see struct run_findings
    RUN_ENTRY_ROW_DOUBT,        // rows may be damaged, and one missing fact decides it
    RUN_ENTRY_UNTESTED_FAULT,   // it stayed away
    RUN_ENTRY_UNTESTED_BOUND,   // of `expect`
    RUN_ENTRY_UNTESTED_OUTCOME, // likewise
    RUN_ENTRY_STORED_DOUBT,
    // Warnings.
    RUN_ENTRY_RISK
};

struct run_entry {
    enum run_entry_kind kind;
    char *text; // a clause without a line break
};

struct run_tally;

struct run_judgement { // starts zeroed
    struct run_entry *entries;
    uint32_t n_entries, capacity;
    // The tally with the most runs whose output is rejected, or NULL. The cause and the seed are
    // those of the most.
    const struct run_tally *wrong;
    enum model_root_cause wrong_cause;
    uint64_t wrong_seed;
};

// Appends an entry, unless the judgement has an equal one. Several seeds, or several rows of a
// sweep, often have the same to say.
void run_judgement_note(struct run_judgement *judgement, enum run_entry_kind kind,
                        const char *text);
// The same for each of some lines, behind `lead`.
void run_judgement_note_lines(struct run_judgement *judgement, enum run_entry_kind kind,
                              const char *lead, const struct util_text *lines);
// The same for the entries of another judgement.
void run_judgement_add(struct run_judgement *judgement, const struct run_judgement *other);
// Frees the entries. Accepts a zeroed judgement.
void run_judgement_release(struct run_judgement *judgement);

// Returns the effect that entries of a kind have on the verdict.
enum run_effect run_entry_effect(enum run_entry_kind kind);
// Whether there is an entry of this kind.
bool run_judgement_has(const struct run_judgement *judgement, enum run_entry_kind kind);
// Returns the text of the first entry with this effect, or NULL.
const char *run_judgement_first(const struct run_judgement *judgement, enum run_effect effect);
// Returns the verdict that follows from the entries.
enum util_verdict run_judgement_verdict(const struct run_judgement *judgement);

// Appends a line for each entry with this effect, behind `lead`.
void run_judgement_lines(const struct run_judgement *judgement, enum run_effect effect,
                         const char *lead, struct util_text *lines);
// Appends the first reason or doubt to the paragraph that opens a screen, unless it is there
// already. With `has_counts`, the paragraph has the runs that fail, hang or have wrong output.
void run_judgement_conclude(const struct run_judgement *judgement, bool has_counts,
                            struct util_text *paragraph);
// Writes the members "verdict", "reasons", "doubts" and "risks".
void run_judgement_json(const struct run_judgement *judgement, struct util_json *json);

#endif
