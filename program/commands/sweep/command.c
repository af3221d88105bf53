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
#include "cli/sweeps/sweeper.h"
#include "database/hash.h"
#include "experiment/pool/pool.h"
#include "tuning/choice/result.h"
#include "tuning/text/text.h"
#include "util/digits.h"
#include "util/names.h"
#include "util/shell.h"

#define DEFAULT_DATABASES_MAX 1000u

static const struct cli_option sweep_options[] = {
    CLI_CONFIG_OPTION,
    CLI_OVERLAY_OPTION,
    CLI_VARY_OPTION,
    {"set", "PATH=VALUE", CLI_TEXT, true, "override a value: cluster.workers=50, min-pause=10s"},
    CLI_FIXES_OPTION,
    {"failure", "TYPE", CLI_SUGGESTED(SCENARIO_FAILURE_CHOICES "|" SCENARIO_FAILURE_ALL), false,
     "crash, node-loss, taskmanager-loss, pause, scenario, ..., or all"},
    CLI_LONGEST_PAUSE_OPTION,
    CLI_ACCEPT_OPTION,
    {"runs", "N", CLI_NUMBER(1, EXPERIMENT_RUNS_MAX), false,
     "runs per configuration (40; with a sink, 200 for close values)"},
    {"seed", "N", CLI_SEED, false, "random seed, 0 to 2^63 - 1"},
    {"print-sweep", NULL, CLI_FLAG, false, "print the equivalent sweep file; run nothing"},
    {"db", "FILE", CLI_TEXT, false, "SQLite file for the results (the input's name with .db)"},
    {"j", "N", CLI_NUMBER(1, POOL_WORKERS_MAX), false,
     "number of processes (one per "
     "processor)"},
    {"dry-run", NULL, CLI_FLAG, false, "show configurations, runs, time and disk; store nothing"},
    CLI_WHERE_OPTION,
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
    struct advise_job job;
    struct proposal proposal;
    struct cli_sweeper sweeper;
    struct util_text default_database;
    struct util_text kept; // why the results are not in the first default database
    struct util_text screen;
    enum util_verdict verdict;
};

// --- what was asked for --------------------------------------------------------------------------

// A whole decimal number from `least` to `most`.
static bool parse_number(const char *text, size_t size, uint32_t least, uint32_t most,
                         uint32_t *number)
{
    uint64_t value;
    const bool is_number = size > 0 && util_read_digits(text, size, &value) == size;

    *number = is_number ? (uint32_t)value : 0;
    return is_number && value >= least && value <= most;
}

static int parse_shard(struct sweep_command *c, const char *text)
{
    struct sweep_options *options = &c->sweeper.options;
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

    if (retry != NULL) {
        c->sweeper.options.retry = database_plan_state_find(retry);
    }
    return shard != NULL ? parse_shard(c, shard) : CLI_DONE;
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
    const struct sweep_judge judge = cli_sweeper_judge(&c->sweeper);

    c->sweeper.options.further_runs =
        database_cell_store_count_new(&c->sweeper.cells) + sweep_count_expect_runs(&judge);
    if (!sweep_look(&c->sweeper.options, &c->sweeper.outcome, &c->screen)) {
        return cli_many_complain_of_sweep(&c->sweeper.outcome);
    }
    return cli_output_page(&c->screen);
}

// The code of what the runs show.
static int judge(const struct sweep_command *c)
{
    int code = c->advisor.shared.drained ? CLI_INCOMPLETE : CLI_DONE;

    if (cli_arguments_value(c->arguments, "exit-zero") == NULL) {
        code = cli_worse(code, c->sweeper.outcome.bugs > 0 ? CLI_BUG : CLI_DONE);
        code = cli_worse(code, util_verdict_exit_code(c->verdict));
    }
    return cli_worse(code, c->advisor.code);
}

static void add_closing(struct sweep_command *c, struct document *document)
{
    struct util_text text = {0};

    util_text_add(&text, "recoup report ");
    util_shell_file(&text, c->sweeper.options.database);
    util_text_add(&text, cli_arguments_value(c->arguments, "verbose") != NULL
                             ? " draws charts."
                             : " draws charts. --verbose has all reasons.");
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, "Next", &text);
}

static int describe_results(void *context, struct grid *grid, struct selection *selection)
{
    struct sweep_command *c = context;
    const struct sweep_options *options = &c->sweeper.options;
    struct sweep_judge judge = cli_sweeper_judge(&c->sweeper);
    struct document document = {0};
    struct util_style style;
    struct util_page page;

    // The cells are saved only after the findings, whose transaction is open during their runs.
    c->advisor.cells = NULL;
    int code = sweep_prepare_verdict(&judge, grid, selection);

    c->sweeper.cells.database = &grid->database;
    database_cell_store_save(&c->sweeper.cells);
    c->sweeper.cells.database = NULL;
    // A shard has made its part, and the merged database gives the verdict.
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
        document_print(&document, &page);
    }
    document_release(&document);
    return code != 0 ? code : grid->database.code;
}

static void describe_states(struct sweep_command *c)
{
    const struct sweep_outcome *outcome = &c->sweeper.outcome;
    // The log of a shard must show how much of its work was new.
    const bool is_verbose =
        cli_arguments_value(c->arguments, "verbose") != NULL || c->sweeper.options.shards > 1;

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
    const struct sweep_options *options = &c->sweeper.options;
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

// The cells go to the first of these files that has no sweep of this name.
static const char *find_new_database(void *context)
{
    struct sweep_command *c = context;

    for (uint32_t attempt = 1; attempt <= DEFAULT_DATABASES_MAX; attempt++) {
        if (database_cell_store_fits(name_database(c, attempt), cli_sweeper_name(&c->sweeper))) {
            return util_text_string(&c->default_database);
        }
    }
    return NULL;
}

static void read_default_cells(struct sweep_command *c)
{
    for (uint32_t attempt = 1;
         attempt <= DEFAULT_DATABASES_MAX && access(name_database(c, attempt), F_OK) == 0;
         attempt++) {
        database_cell_store_read(&c->sweeper.cells, util_text_string(&c->default_database));
    }
    c->sweeper.cells.find_path = find_new_database;
    c->sweeper.cells.context = c;
}

// After a change of the job or its configuration, the earlier results stay in their database. A
// script may go on to read that one, so the change of name is a warning.
static bool run_with_default_database(struct sweep_command *c)
{
    struct sweep_outcome *outcome = &c->sweeper.outcome;

    for (uint32_t attempt = 1;; attempt++) {
        c->sweeper.options.database = name_database(c, attempt);
        bool succeeded = cli_sweeper_run(&c->sweeper);

        if (succeeded && attempt > 1) {
            cli_complain("warning: %s. The new results are in %s; --db sets the name",
                         util_text_string(&c->kept), c->sweeper.options.database);
        }
        if (succeeded || !outcome->refused || attempt == DEFAULT_DATABASES_MAX) {
            return succeeded;
        }
        if (attempt == 1) {
            util_text_format(&c->kept, "kept %s as it is, because %s", c->sweeper.options.database,
                             outcome->reason.size > 0 ? util_text_string(&outcome->reason)
                                                      : "this release cannot add runs to it");
        }
    }
}

static int run(struct sweep_command *c)
{
    cli_signals_watch(&c->advisor.shared.signals);
    if (!(c->sweeper.options.database != NULL ? cli_sweeper_run(&c->sweeper)
                                      : run_with_default_database(c))) {
        return cli_many_complain_of_sweep(&c->sweeper.outcome);
    }
    // The count depends on how the processes have shared their runs, so it is no result.
    if (c->advisor.shared.simulations != NULL) {
        cli_complain("simulated %" PRIu64 " runs in all, including fault-free runs and tests",
                     experiment_counter_read(c->advisor.shared.simulations));
    }
    describe_states(c);
    const int code = cli_worse(judge(c), cli_output_page(&c->screen));

    return cli_worse(code, cli_sweeper_check_runs(&c->sweeper));
}

static int sweep_all(struct sweep_command *c)
{
    const bool is_printed = cli_arguments_value(c->arguments, "print-sweep") != NULL;
    const bool is_dry = cli_arguments_value(c->arguments, "dry-run") != NULL;

    c->proposal.job = &c->job;
    c->sweeper = (struct cli_sweeper){.advisor = &c->advisor,
                                      .input = cli_advisor_input(&c->advisor),
                                      .proposal = &c->proposal,
                                      .is_shown = true};
    c->sweeper.input.keeps_profile = true;
    int code = cli_sweeper_init(&c->sweeper);

    code = code == CLI_DONE ? parse_options(c) : code;
    if (code != CLI_DONE) {
        return code;
    }
    c->sweeper.options.finished = describe_results;
    c->sweeper.options.context = c;
    if (c->sweeper.options.database == NULL) {
        read_default_cells(c);
    }
    if (is_printed || is_dry) {
        c->sweeper.cells.find_path = NULL;
    }
    code = cli_sweeper_load(&c->sweeper);
    if (code != CLI_DONE || is_printed) {
        return code;
    }
    return is_dry ? look(c) : run(c);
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
    cli_sweeper_release(&c.sweeper);
    experiment_counter_destroy(c.advisor.shared.simulations);
    util_text_release(&c.default_database);
    util_text_release(&c.kept);
    util_text_release(&c.screen);
    proposal_release(&c.proposal);
    advise_job_release(&c.job);
    cli_many_release(&c.advisor.shared);
    return code;
}

const struct cli_command cli_sweep = {
    .name = "sweep",
    .usage = "JOB|SWEEP [OPTION]...",
    .summary = "Measure what settings do to lost work and I/O, and store the runs in SQLite",
    .about =
        "JOB is a scenario or a recorded job. Each run has one JobManager crash, or the failure "
        "that --failure selects, at times spread over the whole job. A scenario keeps its own "
        "JobManager faults if they repeat or are several, if --set or --vary changes one, or if it "
        "has a statistical bound. Recoup fixes known issues and varies the snapshot pause, flush "
        "interval, buffer size and timeouts. It prints the effect of each and the best values, and "
        "the `recoup advise` command that turns them into options to paste. A job with the profile "
        "hardened keeps it, and has no such command.\n\n"
        "--failure all runs every failure type and the scenario's own faults. --vary "
        "config-file=A,B compares your own configurations with the job as written, and adds no "
        "fixes.\n\n"
        "The exit code is 1 if the best configuration fails or has wrong output under the sweep's "
        "failure, misses a written `expect`, or has a lint error that damages the output. What "
        "only the fixes cause, and failures that the job accepts, do not count. It is 4 "
        "if the runs cannot tell. `recoup check` tests the other failure types.\n\n"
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
                "recoup sweep my-job.yaml --vary config-file=hdfs.yaml --failure all  # compare "
                "(exit code 1)\n"
                "recoup sweep sweeps/flush-interval --dry-run  # estimate a bundled sweep\n"
                "recoup sweep sweeps/flush-interval --db flush.db  # run it\n",
    .takes_shipped = true,
    .job = CLI_ADVISES_JOB,
    .execute = sweep_execute,
};
