// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/advisor.h"

#include <stdio.h>
#include <string.h>

#include "cli/output.h"
#include "loader/options.h"
#include "loader/redact.h"
#include "tuning/default_sweep.h"
#include "util/shell.h"

bool cli_many_sweep(struct cli_many *many, struct sweep_options *options,
                    struct sweep_outcome *outcome)
{
    options->version = RECOUP_VERSION;
    options->workers = many->workers;
    options->events = cli_many_events(many, "runs");
    options->simulations = many->simulations;
    // The sweep counts its own runs.
    many->progress.later = many->runs_after_sweep;
    many->progress.is_estimated = many->runs_after_sweep > 0 ||
                                  options->sweep->replications.is_raced ||
                                  options->sweep->replications.until;
    sweep_outcome_release(outcome);
    const bool succeeded = sweep_run_all(options, outcome);

    many->progress.done += outcome->ran;
    many->progress.is_estimated = true;
    cli_many_close_line(many);
    return succeeded;
}

int cli_many_complain_of_sweep(struct sweep_outcome *outcome)
{
    cli_complain("%s", util_text_string(&outcome->message));
    return outcome->refused ? CLI_USAGE : CLI_OUTSIDE;
}

void cli_complain_sweep_messages(const struct scenario_message *messages, uint32_t n_messages,
                                 const char *severity)
{
    for (uint32_t i = 0; i < n_messages; i++) {
        struct scenario_message message = messages[i];
        // The default sweep is no file, so a position in it is useless.
        if (message.file != NULL && strcmp(message.file, ADVICE_SWEEP_NAME) == 0) {
            message = (struct scenario_message){.file = "recoup", .text = message.text};
        }
        cli_complain_input(&message, 1, severity);
    }
}

int cli_complain_sweep(const struct scenario_sweep *sweep, int error)
{
    cli_complain_sweep_messages(sweep->errors, sweep->n_errors, NULL);
    if (sweep->errors_cut) {
        cli_complain("there are more errors; fix these first");
    }
    return scenario_or_exit(error) == SCENARIO_OK ? CLI_DONE : CLI_USAGE;
}

// How many runs follow depends on their results. These counts are those of a few typical jobs.
static void expect_runs(struct cli_many *many, const struct scenario *scenario)
{
    static const struct expectation {
        uint32_t cell; // the default runs of one
        uint32_t fixes, tuning, sweep, advice;
    } plain = {ADVISE_RUNS, 160, 600, 1300, 5800},
      with_sink = {ADVISE_MANY_RUNS, 160, 1300, 2200, 22000};
    const struct hazard_context context = hazard_context_of_scenario(scenario);
    const struct expectation *usual = hazard_can_duplicate(&context.job) ? &with_sink : &plain;
    const uint64_t cell = many->runs > usual->cell ? many->runs : usual->cell;
    const bool advises = !cli_command_is(many->arguments->command, "sweep");
    const uint64_t searched = !advises ? usual->sweep
                              : cli_arguments_value(many->arguments, "no-tune") == NULL
                                  ? usual->tuning
                                  : 0;

    many->runs_after_sweep = advises ? usual->advice * cell / usual->cell : 0;
    many->progress.later = (usual->fixes + searched) * cell / usual->cell + many->runs_after_sweep;
    many->progress.is_estimated = true;
}

static enum advise_status execute(void *context, struct experiment_table *table)
{
    struct cli_advisor *c = context;

    if (!c->expects_runs && table->n_cases > 0) {
        expect_runs(&c->shared, &table->cases[0].scenario);
        c->expects_runs = true;
    }
    if (c->cells != NULL && pool_clock_ns() - c->saved_ns >= NS_PER_S) {
        database_cell_store_save(c->cells);
        c->saved_ns = pool_clock_ns();
    }
    c->code = cli_many_execute(&c->shared, table);
    for (uint32_t i = 0; c->code == CLI_DONE && i < table->n_cases; i++) {
        c->code = cli_many_check_runs(table, i) == CLI_OUTSIDE ? CLI_OUTSIDE : CLI_DONE;
    }
    if (c->code != CLI_DONE) {
        return ADVISE_ABORTED;
    }
    return c->shared.drained ? ADVISE_INTERRUPTED : ADVISE_OK;
}

static enum advise_status
run_sweep(void *context, const struct advise_job *job, const struct scenario_sweep *sweep,
          int (*finished)(void *context, struct grid *grid, struct selection *selection),
          void *finished_context)
{
    struct cli_advisor *c = context;
    struct sweep_options options = {.sweep = sweep,
                                    .shard = 1,
                                    .shards = 1,
                                    .finished = finished,
                                    .context = finished_context,
                                    .cache = job->cache};
    struct sweep_outcome outcome = {0};

    c->code = cli_complain_sweep(sweep, sweep->n_errors > 0 ? SCENARIO_INVALID : SCENARIO_OK);
    if (c->code == CLI_DONE && !cli_many_sweep(&c->shared, &options, &outcome)) {
        c->code = cli_many_complain_of_sweep(&outcome);
    } else if (outcome.states[DATABASE_PLAN_CRASHED] > 0) {
        c->code = CLI_OUTSIDE; // each was reported
    }
    c->shared.made += outcome.ran;
    c->shared.drained = c->shared.drained || outcome.drained;
    sweep_outcome_release(&outcome);
    if (c->code != CLI_DONE) {
        return ADVISE_ABORTED;
    }
    return c->shared.drained ? ADVISE_INTERRUPTED : ADVISE_OK;
}

// `play` has the advice of `advise`. The command has no --db, because some additions make another
// sweep.
static const char *describe_command(struct cli_advisor *advisor)
{
    const struct cli_arguments *arguments = advisor->shared.arguments;
    const char *shared = "config|overlay|set|seed|longest-pause|accept";
    const char *own = "jobs|deadline|rate|period|slot-price|runs|no-tune|vary|fixes|failure|where";
    struct util_text *text = &advisor->shared.overrides.advice_command;

    if (text->size > 0) {
        return util_text_string(text);
    }
    util_text_add(text, "recoup advise");
    for (uint32_t i = 0; i < arguments->n_words; i++) {
        util_text_char(text, ' ');
        util_shell_file(text, arguments->words[i]);
    }
    for (const struct cli_given *given = arguments->given;
         given < arguments->given + arguments->n_given; given++) {
        const char *option = arguments->command->options[given->option].name;

        if (scenario_choice_index(shared, option, false) < 0 &&
            (strcmp(arguments->command->name, "advise") != 0 ||
             scenario_choice_index(own, option, false) < 0)) {
            continue;
        }
        util_text_format(text, " --%s", option);
        if (strcmp(option, "set") == 0) {
            util_text_char(text, ' ');
            scenario_set_quote(text, given->value);
        } else if (strcmp(option, "no-tune") != 0) {
            struct util_text value = {0};

            strcmp(option, "vary") == 0 ? scenario_list_redact(&value, given->value)
                                        : util_text_add(&value, given->value);
            util_text_char(text, ' ');
            util_shell_word(text, util_text_string(&value));
            util_text_release(&value);
        }
    }
    return util_text_string(text);
}

struct advise_input cli_advisor_input(struct cli_advisor *advisor)
{
    const struct cli_job *job = &advisor->shared.overrides.job;
    bool tunes = cli_arguments_value(advisor->shared.arguments, "no-tune") == NULL;

    return (struct advise_input){
        .path = job->path,
        .overrides = &advisor->shared.overrides.scenario,
        .config = job->config,
        .config_path = job->config_path,
        .today = cli_today(advisor->today),
        .seeds = advisor->shared.runs,
        .has_given_seeds = cli_arguments_value(advisor->shared.arguments, "runs") != NULL,
        .failure = advisor->shared.overrides.failure,
        .chooses_failure = cli_arguments_value(advisor->shared.arguments, "failure") == NULL,
        .deadline_ns = (int64_t)cli_arguments_number(advisor->shared.arguments, "deadline", 0),
        .tunes = tunes,
        .is_in_fleet = cli_arguments_value(advisor->shared.arguments, "jobs") != NULL,
        .wants_details = cli_arguments_value(advisor->shared.arguments, "verbose") != NULL ||
                         cli_arguments_is(advisor->shared.arguments, "format", "json"),
        .wants_gains = cli_arguments_value(advisor->shared.arguments, "verbose") != NULL,
        .command = describe_command(advisor),
        .database = cli_arguments_value(advisor->shared.arguments, "db"),
        .accepts_duplicates = cli_arguments_value(advisor->shared.arguments, "accept") != NULL,
        .stored = advisor->cells,
        .version = RECOUP_VERSION,
        .execute = execute,
        .sweep = run_sweep,
        .execute_context = advisor};
}

int cli_advisor_check(const struct cli_advisor *advisor, const struct advise_job *job)
{
    if (job->status == ADVISE_INVALID) {
        cli_complain_input(job->rejected.errors, job->rejected.n_errors, NULL);
        return CLI_USAGE;
    }
    return job->status == ADVISE_ABORTED ? advisor->code : CLI_DONE;
}

// --- rates ---------------------------------------------------------------------------------------

static bool read_rate(struct advise_rates *rates, const char *option,
                      enum scenario_failure_type type, const char *text)
{
    if ((rates->types & 1u << type) != 0) {
        cli_complain("--%s: the type %s has a rate already; specify only one", option,
                     scenario_failure_info(type)->word);
        return false;
    }
    if (!advise_rates_read(rates, type, text)) {
        cli_complain("--%s: expected the failures of each %s, as in '0.2 a month', found '%s'",
                     option,
                     type == SCENARIO_FAILURE_WORKER_LOST        ? "TaskManager"
                     : type == SCENARIO_FAILURE_WORKER_NODE_LOST ? "node"
                                                                 : "JobManager",
                     text);
        return false;
    }
    return true;
}

static bool read_typed_rate(struct advise_rates *rates, const char *text)
{
    char name[32];
    size_t size = strcspn(text, "=");
    (void)snprintf(name, sizeof(name), "%.*s", (int)size, text);
    enum scenario_failure_type type = scenario_failure_find(name);
    if (text[size] != '=' || type == SCENARIO_FAILURE_COUNT ||
        scenario_failure_info(type)->action == NULL) {
        cli_complain("--rate: expected TYPE=RATE such as taskmanager-loss=0.5, found '%s'; "
                     "the types are " SCENARIO_FAILURE_WORDS,
                     text);
        return false;
    }
    return read_rate(rates, "rate", type, text + size + 1);
}

int cli_advisor_rates(const struct cli_arguments *arguments, struct advise_rates *rates)
{
    const char *period = cli_arguments_value(arguments, "period");
    const char *price = cli_arguments_value(arguments, "slot-price");
    bool ok = true;
    for (uint32_t i = 0; ok && i < arguments->n_given; i++) {
        const struct cli_given *given = &arguments->given[i];
        ok = strcmp(arguments->command->options[given->option].name, "rate") != 0 ||
             read_typed_rate(rates, given->value);
    }
    if (!ok) {
        return CLI_USAGE;
    }
    if (period != NULL && !advise_rates_read_period(rates, period)) {
        cli_complain("--period: expected a time, as in '7 days', found '%s'", period);
        return CLI_USAGE;
    }
    if (price != NULL && !advise_rates_read_slot_price(rates, price)) {
        cli_complain("--slot-price: expected a price per slot-hour, as in '0.05 usd/h', found '%s'",
                     price);
        return CLI_USAGE;
    }
    return CLI_DONE;
}
