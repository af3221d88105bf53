// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup run`: one scenario, one run, its result.
#include <string.h>

#include "cli/command.h"
#include "cli/many.h"
#include "cli/output.h"
#include "cli/overrides.h"
#include "cli/signals.h"
#include "commands/run/single.h"
#include "experiment/pool/pool.h"
#include "experiment/run/judge.h"
#include "experiment/run/report.h"
#include "experiment/run/result_json.h"
#include "sim/error.h"

static const struct cli_option run_options[] = {
    CLI_CONFIG_OPTION,
    CLI_OVERLAY_OPTION,
    {"seed", "N", CLI_SEED, false, "random seed, 0 to 2^63 - 1"},
    {"set", "PATH=VALUE", CLI_TEXT, true, "override a value: cluster.workers=50, min-pause=10s"},
    {"fault", "'{...}'", CLI_TEXT, true, "add a fault, such as '{at: 95 s, kill: jobmanager}'"},
    CLI_FAILURE_OPTION,
    CLI_LONGEST_PAUSE_OPTION,
    {"runs", "N", CLI_NUMBER(1, EXPERIMENT_RUNS_MAX), false,
     "make N runs with different seeds and show the distribution"},
    CLI_DEADLINE_OPTION,
    {"j", "N", CLI_NUMBER(1, EXPERIMENT_WORKERS_MAX), false,
     "number of processes (one per processor)"},
    {"verbose", NULL, CLI_FLAG, false, "show the details that do not fit on one screen"},
    {"format", "text|json", CLI_CHOICE("text|json"), false, "output format (text)"},
    {"trace", "FILE", CLI_TEXT, false, "write a trace for ui.perfetto.dev"},
    {"db", "FILE", CLI_TEXT, false, "append the run to a SQLite file"},
    {"trail", "FILE", CLI_TEXT, false, "write hashes and a window of events for recoup diff"},
    {"trail-at", "EVENT", CLI_NUMBER(1, INT64_MAX), false, "first event of that window (1)"},
    {"steps", "FILE", CLI_TEXT, false, "write the steps for a replay on Flink"},
    {"tie-seed", "N", CLI_NUMBER(1, INT64_MAX), false, "reorder simultaneous events, to find bugs"},
    {"store-out", "DIR", CLI_TEXT, false, "write the final event log to a new folder"},
    {"invariants", "on|off", CLI_CHOICE("on|off"), false, "check invariants (on)"},
    {"color", "auto|never|always", CLI_CHOICE("auto|never|always"), false,
     "use colours (auto, which respects NO_COLOR)"},
};

// One execution of the command: everything that is open, so that it is given back in one place.
struct run_command {
    const struct cli_program *program;
    const struct cli_arguments *arguments;
    struct scenario scenario;
    struct cli_signals signals;
    struct run_single single;
    struct util_text command;
    struct util_text words;
    struct util_text explain_command;
};

// The exit code for an error of the run, after a message.
static int explain_error(const struct run_command *c, int error)
{
    if (error == SIM_EINTERRUPTED) {
        cli_complain("interrupted; the run has no result");
        return cli_signals_exit(&c->signals);
    }
    uint64_t limit = c->single.arena.bytes_limit;
    uint64_t needed = model_run_memory_floor(&c->single.run.scenario->config, &c->single.options);

    if (error == SIM_ENOMEM && limit != 0 && needed > limit) {
        cli_complain("out of memory: the slots alone need %llu MiB, and %llu MiB are available; "
                     "reduce cluster.workers or cluster.slots",
                     (unsigned long long)(needed >> 20), (unsigned long long)(limit >> 20));
        return CLI_OUTSIDE;
    }
    if (error == SIM_ENOMEM) {
        cli_complain("out of memory: the run needs more memory than is available");
        return CLI_OUTSIDE;
    }
    if (error == SIM_ELIMIT) {
        cli_complain("the run is too large: more than 2^63 ns (292 years) of slot time, or more "
                     "than 2^32 attempts");
        return CLI_USAGE;
    }
    if (error != 0) {
        cli_complain("internal error: the run ended with \"%s\"; please report it with the "
                     "scenario",
                     sim_strerror(error));
        return CLI_INTERNAL;
    }
    return CLI_DONE;
}

static int judge(struct run_command *c)
{
    struct run_judgement judgement = run_judge_run(&c->single.run);
    int code = util_verdict_exit_code(run_judgement_verdict(&judgement));

    run_judgement_release(&judgement);
    if (c->single.verdict.unexplained) {
        code = cli_worse(code, CLI_BUG);
    }
    if (c->single.result.limited) {
        cli_complain("the run stopped at its limit of %llu events; raise events-max",
                     (unsigned long long)c->scenario.config.events_max);
    }
    return code;
}

// In JSON the warning has no place of its own; on the page it has.
static void warn_not_fired(const struct run_command *c)
{
    for (uint32_t i = 0; i < c->single.result.n_fired; i++) {
        const struct model_fired *fired = &c->single.result.fired[i];
        struct util_text why;

        if (fired->fired) {
            continue;
        }
        util_text_init(&why);
        run_why_not_fired(&c->scenario.config, &c->single.result, fired, &why);
        cli_complain("warning: the fault '%s' was not injected, %s",
                     c->scenario.config.faults[fired->fault].name, util_text_string(&why));
        util_text_release(&why);
    }
}

static int print(struct run_command *c)
{
    struct cli_screen screen;

    cli_screen_open(&screen, c->arguments);
    if (screen.is_json) {
        run_view_json(&c->single.run, &screen.text);
        warn_not_fired(c);
    } else {
        run_report(&c->single.run, &screen.page.style, &screen.text);
    }
    return cli_screen_print(&screen);
}

static void read_options(struct run_command *c)
{
    bool unchecked = cli_arguments_is(c->arguments, "invariants", "off");
    struct run_single *single = &c->single;

    single->trace_path = cli_arguments_value(c->arguments, "trace");
    single->trail_path = cli_arguments_value(c->arguments, "trail");
    single->steps_path = cli_arguments_value(c->arguments, "steps");
    single->database_path = cli_arguments_value(c->arguments, "db");
    single->store_path = cli_arguments_value(c->arguments, "store-out");
    single->trail_at = cli_arguments_number(c->arguments, "trail-at", 1);
    single->print_message = cli_complain;
    single->options.tie_seed = cli_arguments_number(c->arguments, "tie-seed", 0);
    single->options.invariants = unchecked ? MODEL_INVARIANTS_OFF : MODEL_INVARIANTS_ON;
    single->options.interrupted = cli_signals_came;
    single->options.interrupted_context = &c->signals;
    cli_command_repeat(&c->command, c->program, c->arguments);
    cli_command_words(&c->words, c->arguments);
    if (single->options.tie_seed == 0) {
        cli_command_explain(&c->explain_command, c->program, c->arguments);
        single->run.explain_command = util_text_string(&c->explain_command);
    }
    single->run.scenario = &c->scenario;
    single->run.is_verbose = cli_arguments_value(c->arguments, "verbose") != NULL;
    single->run.command = util_text_string(&c->command);
    single->run.words = util_text_string(&c->words);
}

static int run_all(struct run_command *c)
{
    static const int codes[] = {[RUN_SINGLE_OK] = CLI_DONE,
                                [RUN_SINGLE_REJECTED] = CLI_USAGE,
                                [RUN_SINGLE_SYSTEM_ERROR] = CLI_OUTSIDE,
                                [RUN_SINGLE_DIFFERS] = CLI_NOT_DETERMINISTIC};
    int code = codes[run_single_open(&c->single)];
    int64_t wall_ns;

    if (code == CLI_DONE) {
        code = cli_signals_exit(&c->signals);
    }
    if (code == CLI_DONE) {
        code = explain_error(c, run_single_run(&c->single));
    }
    if (code != CLI_DONE) {
        return code;
    }
    code = judge(c);
    code = cli_worse(code, print(c));
    wall_ns = pool_clock_ns() - c->program->started_ns;
    code = cli_worse(code, codes[run_single_write(&c->single, wall_ns)]);
    // A signal that came too late to stop the run still ends the loop that runs this program.
    return cli_worse(code, cli_signals_exit(&c->signals));
}

// Options that are about one run have no meaning for many, and the other way round.
static int check_kind(const struct cli_arguments *arguments, bool is_many)
{
    static const char *const single[] = {"trace",    "trail",     "trail-at",
                                         "tie-seed", "store-out", "steps"};

    for (size_t i = 0; is_many && i < sizeof(single) / sizeof(single[0]); i++) {
        if (cli_arguments_value(arguments, single[i]) != NULL) {
            cli_complain("--%s applies to a single run and cannot be combined with --runs",
                         single[i]);
            return CLI_USAGE;
        }
    }
    if (cli_arguments_value(arguments, "trail-at") != NULL &&
        cli_arguments_value(arguments, "trail") == NULL) {
        cli_complain("--trail-at requires --trail FILE");
        return CLI_USAGE;
    }
    if (cli_arguments_value(arguments, "deadline") != NULL && !is_many) {
        cli_complain("--deadline requires --runs N");
        return CLI_USAGE;
    }
    if (!is_many && cli_arguments_value(arguments, "j") != NULL) {
        cli_complain("-j requires --runs N ");
        return CLI_USAGE;
    }
    return CLI_DONE;
}

static int run_one(const struct cli_program *program, const struct cli_arguments *arguments)
{
    static const struct cli_output_file files[] = {{"trace", UTIL_OUTPUT_TRACE},
                                                   {"db", UTIL_OUTPUT_DATABASE},
                                                   {"trail", UTIL_OUTPUT_TRAIL},
                                                   {"steps", UTIL_OUTPUT_STEPS}};
    struct run_command c = {.program = program, .arguments = arguments};
    int code = cli_load_scenario(&c.scenario, arguments);

    if (code == CLI_DONE) {
        code = cli_output_files(arguments, files, sizeof(files) / sizeof(files[0]));
    }
    if (code == CLI_DONE) {
        read_options(&c);
        cli_signals_watch_run(&c.signals);
        code = run_all(&c);
        run_single_release(&c.single);
    }
    scenario_release(&c.scenario);
    util_text_release(&c.command);
    util_text_release(&c.words);
    util_text_release(&c.explain_command);
    return code;
}

static int run_execute(const struct cli_program *program, const struct cli_arguments *arguments)
{
    bool many = cli_arguments_value(arguments, "runs") != NULL;
    int code = check_kind(arguments, many);

    if (code != CLI_DONE) {
        return code;
    }
    return many ? cli_run_many(program, arguments) : run_one(program, arguments);
}

const struct cli_command cli_run = {
    .name = "run",
    .usage = "JOB [OPTION]...",
    .summary = "Simulate a scenario and report delay, lost work and I/O",
    .about =
        "JOB is a scenario file, the name of a bundled scenario, a recorded job or URL that "
        "`recoup import` reads, or - for standard input. The job is simulated with and without its "
        "faults, using the same seed. The exit code is 1 if the run misses an expectation. By "
        "default, the job must finish with the right output. The exit code is 4 if the run cannot "
        "tell, for example because a bound needs more runs, or a fault of a scenario with `expect` "
        "was not injected.\n\n"
        "--failure replaces the scenario's JobManager faults with one failure at a random time. "
        "Its other faults stay. With --runs, the times are spread evenly over the job, and the "
        "seeds are those of `recoup advise`.\n\n"
        "With --runs N, the worst run determines the exit code.\n\n",
    .options = run_options,
    .n_options = sizeof(run_options) / sizeof(run_options[0]),
    .words_min = 1,
    .words_max = 1,
    .missing = "no scenario given: recoup run SCENARIO",
    .takes_shipped = true,
    .takes_scenario = true,
    .job = CLI_SIMULATES_JOB,
    .examples = "recoup run my-job.yaml  # simulate one crash\n"
                "recoup run my-job.yaml --runs 20  # show the distribution over 20 seeds\n"
                "recoup run worker-timer.yaml --verbose  # a job that fails (exit code 1)\n",
    .execute = run_execute,
};
