// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup explore`: crashes the JobManager at every store operation.
#include <inttypes.h>

#include "cli/many.h"
#include "cli/output.h"
#include "tools/fuzz/explore.h"

static const struct cli_option explore_options[] = {
    CLI_CONFIG_OPTION,
    CLI_OVERLAY_OPTION,
    {"depth", "N", CLI_NUMBER(1, 2), false, "2 adds a crash in each phase of the recovery (1)"},
    {"seed", "N", CLI_SEED, false, "random seed of all runs (the scenario's)"},
    {"j", "N", CLI_NUMBER(1, EXPERIMENT_WORKERS_MAX), false,
     "number of processes (one per processor)"},
    {"color", "auto|never|always", CLI_CHOICE("auto|never|always"), false,
     "use colours (auto, which respects NO_COLOR)"},
};

static int exit_code(const struct explore *explore)
{
    if (explore->n_findings > 0) { // unexplained findings come first
        return explore->findings[0].failure.hazard[0] == '\0' ? CLI_BUG : CLI_FAILED;
    }
    if (explore->outcomes.bad > 0) {
        return CLI_FAILED;
    }
    bool is_complete = explore->runs == explore->runs_planned && explore->runs_incomplete == 0;
    return is_complete ? CLI_DONE : CLI_INCOMPLETE;
}

static int run_campaign(struct cli_many *many, struct explore *explore)
{
    struct cli_screen screen;
    enum explore_status status = explore_plan(explore);
    if (status == EXPLORE_OK) {
        uint64_t n = explore->n_points;
        cli_complain("%s%" PRIu64 " runs: %" PRIu64 " crash points at %" PRIu64
                     " store operations and %u other times",
                     explore->depth > 1 ? "at most " : "", explore->depth > 1 ? n * FUZZ_PHASES : n,
                     n, explore->n_operations, EXPLORE_TIMED_POINTS);
        explore->events = cli_many_events(many, "runs");
        cli_signals_watch(&many->signals);
        status = explore_run(explore);
        cli_many_close_line(many);
    }
    if (status != EXPLORE_OK) {
        cli_complain("%s", explore->message);
        return status == EXPLORE_NOT_FINISHED ? CLI_USAGE : CLI_OUTSIDE;
    }
    cli_screen_open(&screen, many->arguments);
    explore_report(explore, &screen.page.style, &screen.text);
    return cli_worse(cli_screen_print(&screen), exit_code(explore));
}

static int explore_execute(const struct cli_program *program, const struct cli_arguments *arguments)
{
    static const char *const sets[] = {EXPLORE_FAULTS};
    struct cli_many many;
    struct scenario scenario = {0};
    struct explore explore = {.scenario = &scenario};
    int code = cli_many_init(&many, program, arguments, 0);
    if (code == CLI_DONE) {
        code = cli_many_load(&many, sets, 1, &scenario);
    }
    if (code == CLI_DONE) {
        explore.depth = (uint32_t)cli_arguments_number(arguments, "depth", 1);
        explore.config_words = util_text_string(&many.overrides.config_words);
        explore.workers = many.workers;
        code = run_campaign(&many, &explore);
    }
    explore_release(&explore);
    scenario_release(&scenario);
    cli_many_release(&many);
    return code;
}

const struct cli_command cli_explore = {
    .name = "explore",
    .usage = "JOB [OPTION]...",
    .summary = "Find the crash times that fail, hang or corrupt a job",
    .about = "Replaces the scenario's faults with a JobManager crash before, during and after "
             "every operation of the job event store, and at 100 evenly spaced times.\n\n"
             "The exit code is 1 if it finds a bad outcome, or a known issue in a run that "
             "finishes. It is 3 if it finds an unexplained invariant violation or a run "
             "aborts.\n\n",
    .options = explore_options,
    .n_options = sizeof(explore_options) / sizeof(explore_options[0]),
    .words_min = 1,
    .words_max = 1,
    .missing = "no scenario given: recoup explore SCENARIO",
    .takes_shipped = true,
    .takes_scenario = true,
    .job = CLI_SIMULATES_JOB,
    .examples = "recoup explore worker-timer.yaml  # find the dangerous times (exit code 1)\n",
    .execute = explore_execute,
};
