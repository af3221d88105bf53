// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/sweeps/sweeper.h"

#include <inttypes.h>

#include "cli/output.h"
#include "cli/sweeps/input.h"
#include "tuning/default_sweep.h"
#include "util/secrets.h"
#include "util/shell.h"
#include "util/shown.h"

// --- loading -------------------------------------------------------------------------------------

const char *cli_sweeper_name(const struct cli_sweeper *c)
{
    return c->sweep.name != NULL ? c->sweep.name : tuning_sweep_name(c->proposal->job);
}

// Whether a database accepts the sweep is known only after the fixes are chosen. One that has no
// sweep of its name does, and any other must not be changed yet.
static const char *find_new_database(void *context)
{
    const struct cli_sweeper *c = context;

    if (c->only_continues && database_holds_other_sweep(c->options.database, NULL, NULL)) {
        return NULL;
    }
    return database_cell_store_fits(c->options.database, cli_sweeper_name(c)) ? c->options.database
                                                                              : NULL;
}

int cli_sweeper_init(struct cli_sweeper *c)
{
    const struct cli_arguments *arguments = c->advisor->shared.arguments;
    const struct cli_output_file file = {"db", UTIL_OUTPUT_DATABASE};

    c->options = (struct sweep_options){.prepare = sweep_prepare_comparison,
                                        .sweep = &c->sweep,
                                        .database = cli_arguments_value(arguments, "db"),
                                        .version = RECOUP_VERSION,
                                        .workers = c->advisor->shared.workers,
                                        .shard = 1,
                                        .shards = 1};
    if (cli_output_files(arguments, &file, 1) != CLI_DONE) {
        return CLI_USAGE;
    }
    c->input.stored = c->advisor->cells = &c->cells;
    if (c->options.database != NULL) {
        database_cell_store_read(&c->cells, c->options.database);
        c->cells.find_path = find_new_database;
        c->cells.context = c;
    }
    return CLI_DONE;
}

static int check_selection(const struct cli_sweeper *c)
{
    for (uint32_t i = 0; i < c->sweep.n_points; i++) {
        if (scenario_where_holds(&c->where, &c->sweep.points[i])) {
            return CLI_DONE;
        }
    }
    cli_complain("--where matches none of the %" PRIu32
                 " configurations; to list them, use --dry-run without --where",
                 c->sweep.n_points);
    return CLI_USAGE;
}

static int load_where(struct cli_sweeper *c)
{
    const char *text = cli_arguments_value(c->advisor->shared.arguments, "where");
    int error;

    if (text == NULL) {
        return CLI_DONE;
    }
    error = scenario_or_exit(scenario_where_parse(&c->where, &c->sweep, "--where", text));
    cli_complain_input(c->where.errors, c->where.n_errors, NULL);
    c->options.where = &c->where;
    return error == SCENARIO_OK ? check_selection(c) : CLI_USAGE;
}

static int check_stored_sweep(const struct cli_sweeper *c)
{
    const char *path = c->options.database;
    struct util_text arguments = {0};
    struct util_text command = {0};

    if (!c->only_continues || path == NULL ||
        !database_holds_other_sweep(path, &c->sweep, &arguments)) {
        return CLI_DONE;
    }
    util_text_add(&command, arguments.size > 0 ? "recoup advise " : "recoup recommend ");
    util_shown(&command, util_text_string(&arguments));
    util_text_add(&command, arguments.size > 0 ? " --db " : "");
    util_shell_file(&command, path);
    cli_complain("%s holds another sweep than these arguments describe; use another --db, or "
                 "continue from that sweep: %s",
                 path, util_text_string(&command));
    util_text_release(&arguments);
    util_text_release(&command);
    return CLI_USAGE;
}

int cli_sweeper_load(struct cli_sweeper *c)
{
    int code = cli_sweeper_read(c);

    code = code == CLI_DONE ? check_stored_sweep(c) : code;
    database_cell_store_save(&c->cells);
    // Files can change while the sweep runs, so they are identified now.
    if (code == CLI_DONE && c->is_shown) {
        sweep_jobs_identify(&c->jobs, &c->sweep);
    }
    return code == CLI_DONE ? load_where(c) : code;
}

void cli_sweeper_release(struct cli_sweeper *c)
{
    database_cell_store_release(&c->cells, c->advisor != NULL &&
                                               cli_signals_came(&c->advisor->shared.signals));
    sweep_outcome_release(&c->outcome);
    util_text_release(&c->jobs.list);
    util_text_release(&c->arguments);
    util_text_release(&c->resume_command);
    sweep_job_release(&c->source);
    hazard_overrides_release(&c->vary);
    scenario_where_release(&c->where);
    scenario_sweep_release(&c->sweep);
}

// --- running -------------------------------------------------------------------------------------

// Both texts are stored, so they must not have the credentials of a URL.
static void describe_commands(struct cli_sweeper *c)
{
    const struct cli_many *many = &c->advisor->shared;

    util_text_clear(&c->arguments);
    cli_command_sweep_arguments(&c->arguments, many->arguments);
    scenario_mask_urls(c->arguments.data, c->arguments.size);
    c->options.arguments = util_text_string(&c->arguments) + 1;
    util_text_clear(&c->resume_command);
    cli_command_resume(&c->resume_command, many->program, many->arguments);
    util_text_add(&c->resume_command, " --db ");
    util_shell_file(&c->resume_command, c->options.database);
    scenario_mask_urls(c->resume_command.data, c->resume_command.size);
    c->options.command = util_text_string(&c->resume_command);
}

bool cli_sweeper_run(struct cli_sweeper *c)
{
    if (c->options.database != NULL) {
        describe_commands(c);
    }
    c->options.cache = c->proposal->job->cache;
    return cli_many_sweep(&c->advisor->shared, &c->options, &c->outcome);
}

struct sweep_judge cli_sweeper_judge(const struct cli_sweeper *c)
{
    return (struct sweep_judge){.sweep = &c->sweep,
                                .input = c->input,
                                .shard = c->options.shard,
                                .shards = c->options.shards};
}

int cli_sweeper_check_runs(struct cli_sweeper *c)
{
    const struct sweep_outcome *outcome = &c->outcome;
    int code = outcome->states[DATABASE_PLAN_DIFFERS] > 0 ? CLI_NOT_DETERMINISTIC : CLI_DONE;

    code = cli_worse(code, outcome->states[DATABASE_PLAN_CRASHED] > 0 ? CLI_OUTSIDE : CLI_DONE);
    code = cli_worse(code, outcome->states[DATABASE_PLAN_TIMEOUT] > 0 ? CLI_INCOMPLETE : CLI_DONE);
    if (!outcome->drained) {
        return code;
    }
    cli_complain("interrupted after %" PRIu64 " runs, with %s%" PRIu64 " left%s", outcome->ran,
                 c->sweep.replications.is_stepwise || c->sweep.replications.is_raced ? "at least "
                                                                                     : "",
                 outcome->states[DATABASE_PLAN_PLANNED],
                 c->options.database != NULL ? "; run the same command again to resume" : "");
    return cli_signals_exit(&c->advisor->shared.signals) == CLI_TERMINATED
               ? CLI_TERMINATED
               : cli_worse(code, CLI_INCOMPLETE);
}
