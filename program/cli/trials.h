// SPDX-License-Identifier: GPL-3.0-or-later
//
// Keeps the trials of `recoup sweep` in its database. Most are made before the sweep is complete,
// and so before it is known whether a database accepts it.
#ifndef RECOUP_CLI_TRIALS_H
#define RECOUP_CLI_TRIALS_H

#include "results/database/trials.h"

struct cli_trials { // zeroed, it saves nothing
    struct results_trials stored;
    // Returns the file that a new sweep would go to, or NULL. It is called at most once.
    const char *(*find_path)(void *context);
    void *context;
    char *path;                        // what it has returned, until a write fails
    char *created;                     // that path, if the file did not exist; or NULL
    struct results_database *database; // of the running sweep, which takes the place of the file
    int64_t saved_ns;
};

// Saves the new trials.
void cli_trials_save(struct cli_trials *trials);
// The same, but at most once a second.
void cli_trials_save_if_due(struct cli_trials *trials);
// From now on, saves all trials of this command in an open database, whose code gets any error.
void cli_trials_attach(struct cli_trials *trials, struct results_database *database);
// Saves them for the last time, before that database is closed.
void cli_trials_detach(struct cli_trials *trials);
// Frees the trials. A file that was created for them is removed if it has not got a sweep, unless
// the command `can_resume`.
void cli_trials_release(struct cli_trials *trials, bool can_resume);

#endif
