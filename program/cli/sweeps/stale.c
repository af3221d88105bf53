// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/sweeps/stale.h"

#include <sqlite3.h>

#include "cli/lint_config.h"
#include "cli/output.h"
#include "database/parts.h"
#include "tuning/choice/selection.h"
#include "tuning/stored/jobs.h"
#include "tuning/text/text.h"

enum grid_status cli_read_sweep(struct grid *grid, const char *path, const char *sweep, bool is_one)
{
    const enum grid_status status = (is_one ? grid_read_one : grid_read)(grid, path, sweep);
    char today[CLI_DATE_SIZE] = "";

    if (status != GRID_OK) {
        return status;
    }
    (void)cli_today(today); // without a date, no comment expires
    const int code = sweep_jobs_compare(grid, today);

    if (code != SQLITE_OK) {
        database_fail(&grid->database, code);
    }
    return code == SQLITE_OK ? GRID_OK : GRID_OUTSIDE;
}

void cli_warn_if_stale(const struct grid *grid)
{
    struct util_text text = {0};

    selection_describe_staleness(grid, &text);
    if (text.size > 0) {
        cli_complain("%s: warning: %s", grid->database.path, util_text_string(&text));
    }
    util_text_release(&text);
}
