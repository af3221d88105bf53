// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup sweep`: runs a sweep file, or the default sweep of a job, into a database.
#define _XOPEN_SOURCE 700
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/output.h"
#include "commands/advise/default_sweep.h"
#include "commands/recommend/choice/result.h"
#include "commands/recommend/text/text.h"
#include "commands/sweep/input.h"
#include "commands/sweep/steps.h"
#include "database/hash.h"
#include "experiment/pool/pool.h"
#include "util/names.h"
#include "util/shell.h"

#define DEFAULT_DATABASES_MAX 1000u

static const struct cli_option sweep_options[] = {
    CLI_CONFIG_OPTION,
    CLI_OVERLAY_OPTION,
    {"vary", "KEY=V1,V2,...", CLI_TEXT, true,
     "sweep this option, policy or path, including its current value"},
    {"set", "PATH=VALUE", CLI_TEXT, true, "override a value: cluster.workers=50, min-pause=10s"},
    {"fixes", "advised", CLI_CHOICE("advised"), false,
     "run a sweep file with the fixes of recoup advise"},
    CLI_FAILURE_OPTION,
    CLI_LONGEST_PAUSE_OPTION,
    CLI_ACCEPT_OPTION,
    {"runs", "N", CLI_NUMBER(1, EXPERIMENT_RUNS_MAX), false,
     "runs per configuration (40; for a job with a sink, 200)"},
    {"seed", "N", CLI_SEED, false, "random seed, 0 to 2^63 - 1"},
    {"print-sweep", NULL, CLI_FLAG, false, "print the equivalent sweep file; run nothing"},
    {"db", "FILE", CLI_TEXT, false, "SQLite file for the results (the input's name with .db)"},
    {"j", "N", CLI_NUMBER(1, POOL_WORKERS_MAX), false,
     "number of processes (one per "
     "processor)"},
    {"dry-run", NULL, CLI_FLAG, false, "show configurations, runs, time and disk; store nothing"},
    {"where", "EXPR", CLI_TEXT, false,
     "run only the configurations that match: 'min-pause > 30 s'"},
    {"retry", "STATE", CLI_CHOICE("crashed|timeout|differs"), false,
     "retry runs that ended in STATE"},
    {"shard", "I/N", CLI_TEXT, false, "run only the I-th of N parts; recoup merge combines them"},
    {"exit-zero", NULL, CLI_FLAG, false, "exit with 0 even if the sweep does not pass"},
    {"verbose", NULL, CLI_FLAG, false,
     "also show all tables, reasons, assumptions and counts of runs"},
    {"color", "auto|never|always", CLI_CHOICE("auto|never|always"), false,
     "use colours (auto, which respects NO_COLOR)"},
    {"hash", "DB", CLI_TEXT, false, "print the hash of a database's content; run nothing"},
};

struct sweep_command {
    const struct cli_arguments *arguments;
    struct cli_advisor advisor;
    struct advice_sweep_job advised; // zeroed for a sweep file that runs as written
    struct scenario_sweep sweep;
    struct scenario_where where;
    struct sweep_options options;
    struct sweep_outcome outcome;
    struct database_cell_store cells;
    struct util_text default_database;
    struct util_text kept; // why the results are not in the first default database
    struct util_text resume_command;
    struct util_text screen;
    enum util_verdict verdict;
};

// --- what was asked for --------------------------------------------------------------------------

// A whole decimal number from `least` to `most`.
static bool parse_number(const char *text, size_t size, uint32_t least, uint32_t most,
                         uint32_t *number)
{
    uint64_t value = 0;

    for (size_t i = 0; i < size; i++) {
        if (text[i] < '0' || text[i] > '9' || value > most) {
            return false;
        }
        value = value * 10 + (uint64_t)(text[i] - '0');
    }
    *number = (uint32_t)value;
    return size > 0 && value >= least && value <= most;
}

static int parse_shard(struct sweep_command *c, const char *text)
{
    struct sweep_options *options = &c->options;
    size_t size = strcspn(text, "/");

    if (text[size] != '/' ||
        !parse_number(text + size + 1, strlen(text + size + 1), 1, 1000000, &options->shards) ||
        !parse_number(text, size, 0, options->shards, &options->shard)) {
        cli_complain("--shard: expected I/N with I from 1 to N, as in 1/3, found '%s'", text);
        return CLI_USAGE;
    }
    // Part 0 is part N, so that indices that begin at 0 serve as they are.
    options->shard = options->shard == 0 ? options->shards : options->shard;
    return CLI_DONE;
}

static int parse_options(struct sweep_command *c)
{
    const char *shard = cli_arguments_value(c->arguments, "shard");
    const char *retry = cli_arguments_value(c->arguments, "retry");
    const struct cli_output_file file = {"db", UTIL_OUTPUT_DATABASE};

    c->options.database = cli_arguments_value(c->arguments, "db");
    if (cli_output_files(c->arguments, &file, 1) != CLI_DONE) {
        return CLI_USAGE;
    }
    if (retry != NULL) {
        c->options.retry = database_plan_state_find(retry);
    }
    return shard != NULL ? parse_shard(c, shard) : CLI_DONE;
}

static int check_selection(const struct sweep_command *c)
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

static int load_where(struct sweep_command *c)
{
    const char *text = cli_arguments_value(c->arguments, "where");
    int error;

    if (text == NULL) {
        return CLI_DONE;
    }
    error = scenario_or_exit(scenario_where_parse(&c->where, &c->sweep, "--where", text));
    cli_complain_input(c->where.errors, c->where.n_errors, NULL);
    c->options.where = &c->where;
    return error == SCENARIO_OK ? check_selection(c) : CLI_USAGE;
}

// --- the commands --------------------------------------------------------------------------------

static int hash(const char *path)
{
    struct database database;
    struct util_text text;
    char key[DATABASE_KEY_SIZE];
    int code = CLI_OUTSIDE;

    if (database_open_reading(&database, path) == DATABASE_READING &&
        database_has_its_log(&database) && database_content_hash(&database, key)) {
        util_text_init(&text);
        util_text_format(&text, "%s\n", key);
        code = cli_output_result(&text);
        util_text_release(&text);
    } else {
        code = database.refused ? CLI_USAGE : CLI_OUTSIDE;
        cli_complain("%s", util_text_string(&database.message));
    }
    database_close(&database);
    return code;
}

static int look(struct sweep_command *c)
{
    if (!sweep_look(&c->options, &c->outcome, &c->screen)) {
        return cli_many_complain_of_sweep(&c->outcome);
    }
    return cli_output_page(&c->screen);
}

// The code of the runs, the worst first.
static int judge(const struct sweep_command *c)
{
    const struct sweep_outcome *outcome = &c->outcome;
    int code = outcome->states[DATABASE_PLAN_DIFFERS] > 0 ? CLI_NOT_DETERMINISTIC : CLI_DONE;

    if (cli_arguments_value(c->arguments, "exit-zero") == NULL) {
        code = cli_worse(code, outcome->bugs > 0 ? CLI_BUG : CLI_DONE);
        code = cli_worse(code, util_verdict_exit_code(c->verdict));
    }
    code = cli_worse(code, outcome->states[DATABASE_PLAN_CRASHED] > 0 ? CLI_OUTSIDE : CLI_DONE);
    code = cli_worse(code, outcome->states[DATABASE_PLAN_TIMEOUT] > 0 ? CLI_INCOMPLETE : CLI_DONE);
    code = cli_worse(code, c->advisor.shared.drained ? CLI_INCOMPLETE : CLI_DONE);
    return cli_worse(code, outcome->drained ? CLI_INCOMPLETE : CLI_DONE);
}

static void add_closing(struct sweep_command *c, struct document *document)
{
    struct util_text text = {0};

    util_text_add(&text, "recoup report ");
    util_shell_file(&text, c->options.database);
    util_text_add(&text, cli_arguments_value(c->arguments, "verbose") != NULL
                             ? " draws charts."
                             : " draws charts. --verbose has all configurations and reasons.");
    document_add(document, DOCUMENT_NOTE, DOCUMENT_SHORTEST, "Next", &text);
}

static int describe_results(void *context, struct grid *grid, struct selection *selection)
{
    struct sweep_command *c = context;
    const struct sweep_options *options = &c->options;
    struct advice *advice = &c->advised.advice;
    struct document document = {0};
    struct util_style style;
    struct util_page page;

    c->cells.database = &grid->database;
    // A shard has made its part, and the merged database gives the verdict.
    int code = options->shards > 1 ? 0 : advice_conclude_sweep(advice, grid, selection);

    database_cell_store_save(&c->cells);
    c->cells.database = NULL;
    if (code == 0) {
        code = advice_store_findings(&c->sweep, grid, selection, options->shard, options->shards);
    }
    if (code == 0 && options->shards == 1) {
        code = selection_judge(selection);
        c->verdict =
            selection->is_judged ? run_judgement_verdict(&selection->result) : UTIL_CANNOT_TELL;
    }
    if (code == 0) {
        cli_style(&style, c->arguments);
        util_page_init(&page, &c->screen, &style);
        selection_document(selection, &document);
        add_closing(c, &document);
        selection_print(selection, &document, &page);
    }
    document_release(&document);
    return code != 0 ? code : grid->database.code;
}

static void describe_states(struct sweep_command *c)
{
    const struct sweep_outcome *outcome = &c->outcome;
    // The log of a shard must show how much of its work was new.
    const bool is_verbose =
        cli_arguments_value(c->arguments, "verbose") != NULL || c->options.shards > 1;

    // The counts explain runs without a result, and a bug in Recoup is never left out.
    if (is_verbose || c->screen.size == 0 || outcome->bugs > 0 || outcome->drained ||
        outcome->states[DATABASE_PLAN_CRASHED] + outcome->states[DATABASE_PLAN_TIMEOUT] +
                outcome->states[DATABASE_PLAN_DIFFERS] >
            0) {
        sweep_print_states(outcome, is_verbose, &c->screen);
    }
}

// "job.db" for "jobs/job.yaml", then "job-2.db" and so on.
static const char *name_database(struct sweep_command *c, uint32_t attempt)
{
    const char *path = c->arguments->words[0];
    const char *name = util_base_name(path);
    size_t length = strcmp(path, "-") != 0 ? strcspn(name, ".") : 0;
    const struct sweep_options *options = &c->options;
    struct util_text *text = &c->default_database;

    util_text_clear(text);
    util_text_bytes(text, length > 0 ? name : "sweep", length > 0 ? length : strlen("sweep"));
    if (options->shards > 1) {
        util_text_format(text, "-shard-%" PRIu32, options->shard);
    }
    if (attempt > 1) {
        util_text_format(text, "-%" PRIu32, attempt);
    }
    util_text_add(text, ".db");
    return util_text_string(text);
}

// Whether a database accepts the sweep is known only after the fixes are chosen. One that has no
// sweep of its name does, and any other must not be changed yet.
static const char *find_new_database(void *context)
{
    struct sweep_command *c = context;
    const char *given = c->options.database;
    const char *name =
        c->sweep.name != NULL ? c->sweep.name : advice_sweep_name(&c->advised.advice.job);

    if (given != NULL) {
        return database_cell_store_fits(given, name) ? given : NULL;
    }
    for (uint32_t attempt = 1; attempt <= DEFAULT_DATABASES_MAX; attempt++) {
        if (database_cell_store_fits(name_database(c, attempt), name)) {
            return util_text_string(&c->default_database);
        }
    }
    return NULL;
}

static void read_cells(struct sweep_command *c)
{
    const char *given = c->options.database;

    if (given != NULL) {
        database_cell_store_read(&c->cells, given);
    }
    for (uint32_t attempt = 1; given == NULL && attempt <= DEFAULT_DATABASES_MAX &&
                               access(name_database(c, attempt), F_OK) == 0;
         attempt++) {
        database_cell_store_read(&c->cells, util_text_string(&c->default_database));
    }
    c->advisor.cells = &c->cells;
    if (cli_arguments_value(c->arguments, "print-sweep") == NULL &&
        cli_arguments_value(c->arguments, "dry-run") == NULL) {
        c->cells.find_path = find_new_database;
        c->cells.context = c;
    }
}

static bool run_into_database(struct sweep_command *c)
{
    util_text_clear(&c->resume_command);
    cli_command_resume(&c->resume_command, c->advisor.shared.program, c->arguments, true);
    util_text_add(&c->resume_command, " --db ");
    util_shell_file(&c->resume_command, c->options.database);
    c->options.command = util_text_string(&c->resume_command);
    return cli_many_sweep(&c->advisor.shared, &c->options, &c->outcome);
}

// After a change of the job or its configuration, the earlier results stay in their database. A
// script may go on to read that one, so the change of name is a warning.
static bool run_with_default_database(struct sweep_command *c)
{
    struct sweep_outcome *outcome = &c->outcome;

    for (uint32_t attempt = 1;; attempt++) {
        c->options.database = name_database(c, attempt);
        bool succeeded = run_into_database(c);

        if (succeeded && attempt > 1) {
            cli_complain("warning: %s. The new results are in %s; --db sets the name",
                         util_text_string(&c->kept), c->options.database);
        }
        if (succeeded || !outcome->refused || attempt == DEFAULT_DATABASES_MAX) {
            return succeeded;
        }
        if (attempt == 1) {
            util_text_format(&c->kept, "kept %s as it is, because %s", c->options.database,
                             outcome->reason.size > 0 ? util_text_string(&outcome->reason)
                                                      : "this release cannot add runs to it");
        }
    }
}

static int run(struct sweep_command *c)
{
    const struct sweep_outcome *outcome = &c->outcome;

    cli_signals_watch(&c->advisor.shared.signals);
    c->options.cache = c->advised.advice.job.cache;
    if (!(c->options.database != NULL ? run_into_database(c) : run_with_default_database(c))) {
        return cli_many_complain_of_sweep(&c->outcome);
    }
    int code = cli_worse(judge(c), cli_advisor_check(&c->advisor, &c->advised.advice.job));

    // The count depends on how the processes have shared their runs, so it is no result.
    if (c->advisor.shared.simulations != NULL) {
        cli_complain("simulated %" PRIu64 " runs in all, including fault-free runs and tests",
                     experiment_counter_read(c->advisor.shared.simulations));
    }
    describe_states(c);
    code = cli_worse(code, cli_output_page(&c->screen));
    if (outcome->drained) {
        cli_complain("interrupted after %" PRIu64 " runs, with %s%" PRIu64 " left; run the same "
                     "command again to resume",
                     outcome->ran, c->sweep.replications.is_stepwise ? "at least " : "",
                     outcome->states[DATABASE_PLAN_PLANNED]);
        return cli_signals_exit(&c->advisor.shared.signals) == CLI_TERMINATED ? CLI_TERMINATED
                                                                              : code;
    }
    return code;
}

static int sweep_all(struct sweep_command *c)
{
    c->options = (struct sweep_options){.sweep = &c->sweep,
                                        .version = RECOUP_VERSION,
                                        .workers = c->advisor.shared.workers,
                                        .shard = 1,
                                        .shards = 1,
                                        .finished = describe_results,
                                        .context = c};
    int code = parse_options(c);

    if (code == CLI_DONE) {
        read_cells(c);
        code = cli_sweep_load(&c->advisor, &c->advised, &c->sweep);
        database_cell_store_save(&c->cells);
    }
    if (code != CLI_DONE || cli_arguments_value(c->arguments, "print-sweep") != NULL) {
        return code;
    }
    code = load_where(c);
    if (code != CLI_DONE) {
        return code;
    }
    return cli_arguments_value(c->arguments, "dry-run") != NULL ? look(c) : run(c);
}

static int sweep_execute(const struct cli_program *program, const struct cli_arguments *arguments)
{
    const char *hashed = cli_arguments_value(arguments, "hash");
    struct sweep_command c;
    int code;

    if (hashed != NULL && (arguments->n_words > 0 || arguments->n_given > 1)) {
        cli_complain("--hash takes no other arguments: recoup sweep --hash DB");
        return CLI_USAGE;
    }
    if (hashed != NULL) {
        return hash(hashed);
    }
    if (arguments->n_words == 0) {
        cli_complain("no job or sweep file given: recoup sweep JOB; see recoup sweep --help");
        return CLI_USAGE;
    }
    memset(&c, 0, sizeof(c));
    c.arguments = arguments;
    code = cli_many_init(&c.advisor.shared, program, arguments, CLI_ADVISOR_RUNS);
    if (code == CLI_DONE && cli_arguments_value(arguments, "verbose") != NULL) {
        c.advisor.shared.simulations = experiment_counter_create();
    }
    if (code == CLI_DONE) {
        code = sweep_all(&c);
    }
    database_cell_store_release(&c.cells, cli_signals_came(&c.advisor.shared.signals));
    experiment_counter_destroy(c.advisor.shared.simulations);
    sweep_outcome_release(&c.outcome);
    util_text_release(&c.default_database);
    util_text_release(&c.kept);
    util_text_release(&c.resume_command);
    util_text_release(&c.screen);
    advice_sweep_job_release(&c.advised);
    cli_many_release(&c.advisor.shared);
    scenario_where_release(&c.where);
    scenario_sweep_release(&c.sweep);
    return code;
}

const struct cli_command cli_sweep = {
    .name = "sweep",
    .usage = "JOB|SWEEP [OPTION]...",
    .summary = "Run a parameter sweep and store the results in SQLite",
    .about =
        "JOB is a scenario or a recorded job. Each run has one JobManager crash, or the failure "
        "that --failure selects, at times spread over the whole job. A scenario keeps its own "
        "JobManager faults if they repeat or are several, if --set or --vary changes one, or if it "
        "has a statistical bound. Recoup fixes known issues and varies the snapshot pause, flush "
        "interval, buffer size and timeouts. It prints the effect of each, and the options "
        "to paste, which it chooses as `recoup advise` does.\n\n"
        "The exit code is 1 if what the sweep recommends misses the scenario's expectations, or "
        "has wrong output that no file accepts. By default, the job must finish under the "
        "scenario's own faults. The code is 4 if the runs cannot tell.\n\n"
        "SWEEP is a sweep file; `recoup list sweep` describes its keys. --config, --overlay, "
        "--set, --fixes, --runs, --seed, --failure and --longest-pause override its keys. --vary "
        "and --print-sweep apply only to a JOB.\n\n"
        "Repeat the command to resume a sweep. The first SIGINT stops it after the current runs, "
        "with exit code 4. One run in a hundred is repeated; a difference gives exit code 5. "
        "Only a build with the same source digest (`recoup --version`) can resume or extend a "
        "sweep.\n\n",
    .options = sweep_options,
    .n_options = sizeof(sweep_options) / sizeof(sweep_options[0]),
    .words_min = 0,
    .words_max = 1,
    .missing = "",
    .examples = "recoup sweep nightly-etl.json --config hdfs.yaml  # balance lost work and I/O\n"
                "recoup sweep sweeps/flush-interval --dry-run  # estimate a bundled sweep\n"
                "recoup sweep sweeps/flush-interval --db flush.db  # run it\n",
    .takes_shipped = true,
    .job = CLI_ADVISES_JOB,
    .execute = sweep_execute,
};
