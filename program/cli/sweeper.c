// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/sweeper.h"

#include <string.h>

#include "advisor/advise/sweep_file.h"
#include "cli/output.h"

static void show_progress(void *context, const char *line, int64_t now_ns)
{
    const struct cli_sweeper *sweeper = context;
    cli_many_progress(sweeper->shared, line, now_ns);
}

static void show_remark(void *context, const char *line)
{
    const struct cli_sweeper *sweeper = context;
    struct results_text text = {0};
    cli_many_close_line(sweeper->shared);
    results_text_add(&text, line);
    cli_complain_lines(&text);
    results_text_release(&text);
}

static bool is_interrupted(void *context)
{
    const struct cli_sweeper *sweeper = context;
    return cli_signals_came(&sweeper->shared->signals);
}

static int finish(void *context, struct survey *survey, struct study *study)
{
    const struct cli_sweeper *sweeper = context;
    return sweeper->finished(sweeper->finished_context, survey, study);
}

void cli_sweeper_init(struct cli_sweeper *sweeper, struct cli_many *shared,
                      const struct scenario_sweep *sweep)
{
    *sweeper = (struct cli_sweeper){.shared = shared,
                                    .options = {.sweep = sweep,
                                                .version = RECOUP_VERSION,
                                                .workers = shared->workers,
                                                .shard = 1,
                                                .shards = 1,
                                                .interrupted = is_interrupted,
                                                .progress = show_progress,
                                                .remark = show_remark,
                                                .finished = finish,
                                                .context = sweeper}};
}

bool cli_sweeper_run(struct cli_sweeper *sweeper)
{
    sweeper->shared->said_ns = campaign_clock_ns();
    sweeper->options.cache = sweeper->job != NULL ? sweeper->job->cache : NULL;
    sweeper->options.simulations = sweeper->shared->simulations;
    campaign_sweep_outcome_release(&sweeper->outcome);
    bool succeeded = campaign_sweep_run(&sweeper->options, &sweeper->outcome);
    cli_many_close_line(sweeper->shared);
    return succeeded;
}

int cli_sweeper_fail(struct cli_sweeper *sweeper)
{
    cli_complain("%s", results_text_string(&sweeper->outcome.message));
    return sweeper->outcome.refused ? CLI_USAGE : CLI_OUTSIDE;
}

void cli_complain_sweep_messages(const struct scenario_message *messages, uint32_t n_messages,
                                 const char *severity)
{
    for (uint32_t i = 0; i < n_messages; i++) {
        struct scenario_message message = messages[i];
        // The user never sees the generated sweep file, so a position in it is useless.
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
