// SPDX-License-Identifier: GPL-3.0-or-later
//
// The runs with which a sweep has chosen its fixes and tested its values, in the table `trial`. A
// repeated sweep takes them from there instead of simulating them again.
//
// A trial is found by a hash of the program's sources, the resolved scenario and the seeds, so it
// is valid in any database. It holds only numbers, and is no part of the content hash or a merge.
#ifndef RECOUP_RESULTS_DATABASE_TRIALS_H
#define RECOUP_RESULTS_DATABASE_TRIALS_H

#include "results/database/database.h"
#include "results/statistics/compare.h"

struct results_trial;

struct results_trials { // zeroed, it is empty
    struct results_trial *list;
    uint32_t count, capacity;
};

// The key of n stratified runs of a resolved scenario, whose seeds derive from the scenario's own.
// `failure` names the type of failure that the scenario stands for.
void results_trial_key(const char *canonical, const char *failure, uint32_t n,
                       char key[RESULTS_KEY_SIZE]);
// Writes the n runs of a trial. Returns false if the trial is unknown or damaged.
bool results_trials_find(struct results_trials *trials, const char *key,
                         struct results_observation *runs, uint32_t n);
// Adds or replaces a trial.
void results_trials_add(struct results_trials *trials, const char *key,
                        const struct results_observation *runs, uint32_t n);
// Frees the trials.
void results_trials_release(struct results_trials *trials);

// Adds the trials of a file, which stays unchanged. A file that is no readable database of this
// version has none; whoever opens it for the sweep reports what is wrong with it.
void results_trials_read(struct results_trials *trials, const char *path);
// Whether a file is missing or empty, or a database of this version without a sweep of this name.
bool results_trials_fit_into(const char *path, const char *sweep);
// Whether a trial awaits its writing. One that is added does.
bool results_trials_are_pending(const struct results_trials *trials);
// Makes all trials pending that were added or found, for another database.
void results_trials_rewind(struct results_trials *trials);
// Writes the pending trials, all or none. An error goes to the database's code (query.h).
void results_trials_write(struct results_trials *trials, struct results_database *database);

#endif
