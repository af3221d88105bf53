// SPDX-License-Identifier: GPL-3.0-or-later
#define _POSIX_C_SOURCE 200809L
#include "cli/trials.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <unistd.h>

#include "campaigns/pool/pool.h"
#include "sim/time_units.h"
#include "util/allocate.h"

// After an error, the trials stay in memory. The sweep then opens the same file, and either reports
// that error or takes the trials.
static void save_to_file(struct cli_trials *trials)
{
    struct results_database database;
    bool is_saved = results_database_open(&database, trials->path, RESULTS_DATABASE_WAIT_MS);
    if (is_saved && database.created && trials->created == NULL) {
        trials->created = util_strdup(trials->path);
    }
    if (is_saved) {
        results_trials_write(&trials->stored, &database);
        is_saved = database.code == SQLITE_OK;
    }
    results_database_close(&database);
    if (!is_saved) {
        free(trials->path);
        trials->path = NULL;
    }
}

void cli_trials_save(struct cli_trials *trials)
{
    if (!results_trials_are_pending(&trials->stored)) {
        return;
    }
    if (trials->find_path != NULL) {
        const char *path = trials->find_path(trials->context);
        trials->path = path != NULL ? util_strdup(path) : NULL;
        trials->find_path = NULL;
    }
    if (trials->database != NULL) {
        results_trials_write(&trials->stored, trials->database);
    } else if (trials->path != NULL) {
        save_to_file(trials);
    }
    trials->saved_ns = campaign_clock_ns();
}

void cli_trials_save_if_due(struct cli_trials *trials)
{
    if (campaign_clock_ns() - trials->saved_ns >= NS_PER_S) {
        cli_trials_save(trials);
    }
}

void cli_trials_attach(struct cli_trials *trials, struct results_database *database)
{
    free(trials->path);
    trials->path = NULL;
    trials->find_path = NULL;
    trials->database = database;
    results_trials_rewind(&trials->stored);
}

void cli_trials_detach(struct cli_trials *trials)
{
    cli_trials_save(trials);
    trials->database = NULL;
}

void cli_trials_release(struct cli_trials *trials, bool can_resume)
{
    if (trials->created != NULL && !can_resume && access(trials->created, F_OK) == 0) {
        struct results_database database;
        if (results_database_open(&database, trials->created, 0)) {
            database.created = true;
            results_database_discard(&database);
        }
        results_database_close(&database);
    }
    free(trials->path);
    free(trials->created);
    results_trials_release(&trials->stored);
}
