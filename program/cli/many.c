// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "cli/many.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <termios.h>
#include <unistd.h>

#include "cli/inputs/pipes.h"
#include "cli/output.h"
#include "experiment/pool/pool.h"

#define PLAIN_NS INT64_C(10000000000) // between lines where there is no terminal
#define FAILURES_SHOWN 3u

int cli_many_init(struct cli_many *many, const struct cli_program *program,
                  const struct cli_arguments *arguments, uint32_t runs)
{
    memset(many, 0, sizeof(*many));
    if (arguments->n_words > 0 && !cli_command_is(arguments->command, "sweep") &&
        cli_pipes_is(arguments->words[0])) {
        cli_complain("%s can be read only once, but each run reads the scenario; save it as a file",
                     arguments->words[0]);
        return CLI_USAGE;
    }
    many->program = program;
    many->arguments = arguments;
    many->runs = (uint32_t)cli_arguments_number(arguments, "runs", runs);
    many->workers = (uint32_t)cli_arguments_number(arguments, "j", pool_default_workers());
    many->terminal = isatty(STDERR_FILENO) == 1;
    return cli_overrides_collect(&many->overrides, arguments);
}

void cli_many_release(struct cli_many *many)
{
    cli_overrides_release(&many->overrides);
}

int cli_many_load(struct cli_many *many, const char *const *sets, uint32_t n_sets,
                  struct scenario *scenario)
{
    int error = scenario_load_with(scenario, many->arguments->words[0], &many->overrides.scenario,
                                   sets, n_sets);

    return cli_complain_scenario(scenario, error);
}

// --- progress ------------------------------------------------------------------------------------

static void write_error(const char *text)
{
    // There is nobody left to tell when standard error fails.
    (void)util_write_bytes(STDERR_FILENO, text, strlen(text));
}

void cli_many_close_line(struct cli_many *many)
{
    if (many->line_open) {
        write_error("\r\x1b[K");
    }
    many->line_open = false;
}

void cli_many_progress(void *context, const char *line, int64_t now_ns)
{
    struct cli_many *many = context;
    struct winsize size;
    char shown[512];

    if (!many->terminal) {
        if (now_ns - many->said_ns >= PLAIN_NS) {
            many->said_ns = now_ns;
            cli_complain("%s", line);
        }
        return;
    }
    bool has_width = ioctl(STDERR_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_col > 1;

    (void)snprintf(shown, sizeof(shown), "\r%.*s\x1b[K", (has_width ? size.ws_col : 80) - 1, line);
    write_error(shown);
    many->line_open = true;
}

static void show_remark(void *context, const char *line)
{
    struct util_text text = {0};

    cli_many_close_line(context);
    util_text_add(&text, line);
    cli_complain_lines(&text);
    util_text_release(&text);
}

static void tick(void *context, uint64_t ended, uint64_t wanted)
{
    struct cli_many *many = context;

    if (cli_signals_came(&many->signals)) {
        cli_many_close_line(many);
        if (!many->waiting) {
            cli_complain("interrupted: waiting for the current runs; interrupt again to stop at "
                         "once");
        }
        many->waiting = true;
    } else {
        struct util_text line = {0};

        cli_progress_describe(&many->progress, ended, wanted, pool_clock_ns(), &line);
        cli_many_progress(many, util_text_string(&line), pool_clock_ns());
        util_text_release(&line);
    }
}

static bool drain(void *context)
{
    struct cli_many *many = context;

    return cli_signals_came(&many->signals);
}

struct pool_events cli_many_events(struct cli_many *many, const char *counted)
{
    struct cli_progress *progress = &many->progress;
    const bool goes_on = progress->started_ns != 0 && counted != NULL &&
                         progress->counted != NULL && strcmp(counted, progress->counted) == 0;

    if (!goes_on) {
        progress->counted = counted;
        progress->done = 0;
        progress->started_ns = many->said_ns = pool_clock_ns();
    }
    return (struct pool_events){many, drain, tick, show_remark};
}

int cli_many_execute(struct cli_many *many, struct experiment_table *table)
{
    struct pool_events events = cli_many_events(many, "runs");
    enum experiment_status result;
    int code;

    table->simulations = many->simulations;
    cli_progress_begin_batch(&many->progress, (uint64_t)table->n_cases * table->n_seeds);
    result = experiment_fill(table, many->workers, &events);
    cli_many_close_line(many);
    many->progress.done += table->ended;
    many->made += table->ended;
    code = cli_signals_exit(&many->signals);
    if (result == EXPERIMENT_OUTSIDE) {
        cli_complain("%s", table->message);
        return CLI_OUTSIDE;
    }
    if (result == EXPERIMENT_DRAINED && many->made == 0) {
        cli_complain("interrupted before the first run ended; there is no result");
        return code != CLI_DONE ? code : CLI_INCOMPLETE;
    }
    if (result == EXPERIMENT_DRAINED) {
        cli_complain("interrupted after %" PRIu64 " of %" PRIu64 " runs; the result covers only "
                     "these runs",
                     table->ended, (uint64_t)table->n_cases * table->n_seeds);
        many->drained = true;
    }
    return CLI_DONE;
}

int cli_many_check_runs(const struct experiment_table *table, uint32_t one)
{
    uint32_t shown = 0;
    int code = CLI_DONE;

    for (uint32_t r = 0; r < table->n_seeds; r++) {
        const struct experiment_run *run = &table->runs[(uint64_t)one * table->n_seeds + r];
        const struct run_record_facts *facts = &run->record.facts;

        if (!run->ended && run->failure == NULL) { // not made, after an interruption
            continue;
        }
        if (!run->ended) {
            if (shown++ < FAILURES_SHOWN) {
                cli_complain("seed %" PRIu64 ": the run has no result: %s", table->seeds[r],
                             run->failure);
            }
            code = cli_worse(code, CLI_OUTSIDE);
            continue;
        }
        code = cli_worse(code, facts->unexplained ? CLI_BUG : CLI_DONE);
        code = cli_worse(code, facts->limited ? CLI_INCOMPLETE : CLI_DONE);
    }
    if (shown > FAILURES_SHOWN) {
        cli_complain("more runs without a result: %" PRIu32, shown - FAILURES_SHOWN);
    }
    return code;
}
