// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup curve`: what a failure costs, by its time.
#include <string.h>

#include "charts/crash_curve.h"
#include "cli/many.h"
#include "cli/output.h"
#include "tools/curve/runs.h"
#include "util/allocate.h"

#define POINTS_DEFAULT 40u
#define POINTS_MAX 1000u

static const struct cli_option curve_options[] = {
    CLI_CONFIG_OPTION,
    CLI_OVERLAY_OPTION,
    CLI_FAILURE_OPTION,
    CLI_LONGEST_PAUSE_OPTION,
    {"points", "N", CLI_NUMBER(1, POINTS_MAX), false,
     "number of failure times, spread over the job (40)"},
    {"seed", "N", CLI_SEED, false, "random seed, 0 to 2^63 - 1"},
    {"set", "PATH=VALUE", CLI_TEXT, true, "override a value: cluster.workers=50, min-pause=10s"},
    {"j", "N", CLI_NUMBER(1, EXPERIMENT_WORKERS_MAX), false,
     "number of processes (one per processor)"},
    {"format", "text|svg|json|csv", CLI_CHOICE("text|svg|json|csv"), false, "output format (text)"},
    {"color", "auto|never|always", CLI_CHOICE("auto|never|always"), false,
     "use colours (auto, which respects NO_COLOR)"},
};

struct curve_command {
    struct cli_many shared;
    struct scenario own;          // with the faults as written
    struct experiment_table alone; // the run without faults
    struct curve curve;
};

// Each run gets the failure at a time of its own, so the overrides of the command lose it.
static int load_own(struct curve_command *c)
{
    const struct scenario_failure *given = c->shared.overrides.scenario.failure;

    if (given != NULL && scenario_failure_info(given->type)->action == NULL) {
        const char *word = scenario_failure_info(given->type)->word;

        cli_complain("--failure %s has no curve; use recoup run --failure %s", word, word);
        return CLI_USAGE;
    }
    c->shared.overrides.scenario.failure = NULL;
    int code = cli_many_load(&c->shared, NULL, 0, &c->own);

    // Without --failure, such a fault gives the curve its kind.
    if (code == CLI_DONE && given != NULL && scenario_failure_replaces_override(&c->own)) {
        cli_complain(CLI_DISCARDED_FAULT);
        return CLI_USAGE;
    }
    c->curve.result.scenario = &c->own;
    c->curve.result.failure = given != NULL ? *given : scenario_failure_of(&c->own);
    return code;
}

// The cases without the curve's failure.
enum { WITHOUT_FAULTS, WITH_OTHER_FAULTS, ALONE_CASES };

// Finds the duration over which the failures are spread.
static int run_alone(struct curve_command *c)
{
    static const char *const sets[] = {"faults=[]"};
    const char *path = c->shared.arguments->words[0];
    struct scenario_overrides others = c->shared.overrides.scenario;

    others.failure = &(struct scenario_failure){.type = SCENARIO_FAILURE_NONE};
    experiment_init(&c->alone, ALONE_CASES, c->own.config.seed, 1);
    c->alone.invariants_on = true;
    c->alone.version = RECOUP_VERSION;

    // The warnings on the scenario have been printed with its own faults.
    for (uint32_t i = 0; i < ALONE_CASES; i++) {
        struct scenario *scenario = &c->alone.cases[i].scenario;
        const int status =
            i == WITHOUT_FAULTS
                ? scenario_load_with(scenario, path, &c->shared.overrides.scenario, sets, 1)
                : scenario_load(scenario, path, &others);

        if (scenario_or_exit(status) != SCENARIO_OK) {
            cli_complain_input(scenario->errors, scenario->n_errors, NULL);
            return CLI_USAGE;
        }
    }
    cli_signals_watch(&c->shared.signals);
    int code = cli_many_execute(&c->shared, &c->alone);

    for (uint32_t i = 0; code == CLI_DONE && i < ALONE_CASES; i++) {
        code = cli_many_check_runs(&c->alone, i);
    }
    const struct run_record *record = &c->alone.runs[WITHOUT_FAULTS].record;
    const struct run_record *delayed = &c->alone.runs[WITH_OTHER_FAULTS].record;

    if (code == CLI_DONE && record->facts.state != MODEL_JOB_FINISHED) {
        cli_complain("cannot compute a curve, because the job ends as %s even without faults",
                     model_job_state_name((enum model_job_state)record->facts.state));
        return CLI_FAILED;
    }
    const int64_t faultless_ns = run_crash_curve_cost(record, RUN_COST_MAKESPAN);
    const int64_t delayed_ns = delayed->facts.state == MODEL_JOB_FINISHED
                                   ? run_crash_curve_cost(delayed, RUN_COST_MAKESPAN)
                                   : 0;

    c->curve.result.faultless_ns = faultless_ns;
    c->curve.result.span_ns = delayed_ns > faultless_ns ? delayed_ns : faultless_ns;
    return code;
}

static int run_crashes(struct curve_command *c)
{
    const struct scenario *invalid =
        curve_prepare(&c->curve, c->shared.arguments->words[0], &c->shared.overrides.scenario);

    if (invalid != NULL) {
        cli_complain_input(invalid->errors, invalid->n_errors, NULL);
        return CLI_OUTSIDE;
    }
    return cli_many_execute(&c->shared, &c->curve.crashes);
}

static int print(struct curve_command *c)
{
    struct run_crash_curve curve = c->curve.result;
    struct util_text command = {0};
    struct cli_screen screen;

    cli_command_run(&command, c->shared.program, c->shared.arguments);
    curve.command = util_text_string(&command);
    cli_screen_open(&screen, c->shared.arguments);
    if (screen.is_json) {
        run_crash_curve_json(&curve, &screen.text);
    } else if (cli_arguments_is(c->shared.arguments, "format", "csv")) {
        run_crash_curve_csv(&curve, &screen.text);
    } else if (cli_arguments_is(c->shared.arguments, "format", "svg")) {
        struct stage_band stages;
        const uint32_t shown =
            curve.span_ns > curve.faultless_ns ? WITH_OTHER_FAULTS : WITHOUT_FAULTS;

        // The same run has succeeded before, so only memory can be lacking.
        if (stage_band_make(&stages, &c->alone.cases[shown].scenario.config, curve.faultless_ns) !=
            0) {
            util_out_of_memory();
        }
        chart_crash_curve_svg(&curve, &stages, &screen.text);
        stage_band_release(&stages);
    } else {
        run_crash_curve_report(&curve, &screen.page.style, &screen.text);
    }
    util_text_release(&command);
    return cli_screen_print(&screen);
}

static int curve_all(struct curve_command *c)
{
    int code = load_own(c);

    code = code == CLI_DONE ? run_alone(c) : code;
    code = code == CLI_DONE ? run_crashes(c) : code;
    if (code != CLI_DONE) {
        return code;
    }
    curve_collect(&c->curve);
    for (uint32_t i = 0; i < c->curve.result.asked; i++) {
        code = cli_worse(code, cli_many_check_runs(&c->curve.crashes, i));
    }
    code = cli_worse(code, print(c));
    if (cli_signals_exit(&c->shared.signals) == CLI_TERMINATED) {
        return CLI_TERMINATED;
    }
    return cli_worse(code, c->shared.drained ? CLI_INCOMPLETE : CLI_DONE);
}

static int curve_execute(const struct cli_program *program, const struct cli_arguments *arguments)
{
    struct curve_command c;
    int code;

    memset(&c, 0, sizeof(c));
    c.curve.result.asked = (uint32_t)cli_arguments_number(arguments, "points", POINTS_DEFAULT);
    code = cli_many_init(&c.shared, program, arguments, 1);
    if (code == CLI_DONE) {
        code = curve_all(&c);
    }
    scenario_release(&c.own);
    experiment_release(&c.alone);
    curve_release(&c.curve);
    cli_many_release(&c.shared);
    return code;
}

const struct cli_command cli_curve = {
    .name = "curve",
    .usage = "JOB [OPTION]...",
    .summary = "Show how the cost of a failure depends on its time",
    .about = "Runs the job once without faults, and then once for each time with a single failure. "
             "All runs use the same seed. The failure replaces the scenario's JobManager faults, "
             "and its other faults stay. Without --failure it is a JobManager crash, or the "
             "scenario's own graceful shutdown or drain.\n\n"
             "After SIGINT, the completed points are shown and the exit code is 4.\n\n",
    .options = curve_options,
    .n_options = sizeof(curve_options) / sizeof(curve_options[0]),
    .words_min = 1,
    .words_max = 1,
    .missing = "no scenario given: recoup curve SCENARIO",
    .takes_shipped = true,
    .takes_scenario = true,
    .job = CLI_SIMULATES_JOB,
    .examples = "recoup curve my-job.yaml --points 10  # compare ten crash times\n",
    .execute = curve_execute,
};
