// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup fuzz`: searches for failures with random faults, and shrinks them.
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "cli/many.h"
#include "cli/output.h"
#include "loader/options.h"
#include "loader/redact.h"
#include "loader/units.h"
#include "tools/fuzz/fuzz.h"

#define NS_PER_S INT64_C(1000000000)
#define SECONDS_DEFAULT 60

static const struct cli_option fuzz_options[] = {
    CLI_CONFIG_OPTION,
    CLI_OVERLAY_OPTION,
    {"set", "PATH=VALUE", CLI_TEXT, true, "override a value in every run: min-pause=10s"},
    {"for", "TIME", CLI_TEXT, false, "search time, such as 30s, 5min or 2h (60s)"},
    {"runs", "N", CLI_NUMBER(1, UINT32_MAX), false, "make N runs instead, which is repeatable"},
    {"seed", "N", CLI_SEED, false, "random seed of the search (1)"},
    {"profile", "P", CLI_CHOICE(SCENARIO_PROFILES), false,
     "profile to test (the scenario's, or flink-1.20)"},
    {"o", "DIR", CLI_TEXT, false, "folder for the minimized scenarios (fuzz-findings)"},
    {"j", "N", CLI_NUMBER(1, EXPERIMENT_WORKERS_MAX), false,
     "number of processes (one per processor)"},
    {"color", "auto|never|always", CLI_CHOICE("auto|never|always"), false,
     "use colours (auto, which respects NO_COLOR)"},
};

static int read_options(struct fuzz *fuzz, const struct cli_arguments *arguments)
{
    const char *limit = cli_arguments_value(arguments, "for");
    const char *folder = cli_arguments_value(arguments, "o");
    bool has_runs = cli_arguments_value(arguments, "runs") != NULL;
    int64_t limit_ns = SECONDS_DEFAULT * NS_PER_S;
    if (arguments->n_words == 0 && cli_arguments_value(arguments, "config") != NULL) {
        cli_complain("--config needs a job: recoup fuzz JOB --config FILE");
        return CLI_USAGE;
    }
    if (limit != NULL && has_runs) {
        cli_complain("--for and --runs cannot be combined; choose one");
        return CLI_USAGE;
    }
    if (limit != NULL &&
        (scenario_units_duration(limit, &limit_ns) != SCENARIO_UNITS_OK || limit_ns == 0)) {
        cli_complain("--for needs a positive duration with a unit, such as 30s, 5min or 2h");
        return CLI_USAGE;
    }
    fuzz->time_max_ns = has_runs ? 0 : limit_ns;
    fuzz->runs_max = cli_arguments_number(arguments, "runs", UINT32_MAX);
    fuzz->seed = cli_arguments_number(arguments, "seed", 1);
    fuzz->profile = cli_arguments_value(arguments, "profile");
    fuzz->folder = folder != NULL ? folder : "fuzz-findings";
    return CLI_DONE;
}

// Whether "PATH=VALUE" sets `key` or a part of it.
static bool sets_key(const char *set, const char *key)
{
    size_t length = strlen(key);
    return strncmp(set, key, length) == 0 && strspn(set + length, "=.[ ") > 0;
}

static int check_set(const char *set)
{
    static const struct {
        const char *key, *remedy;
    } reserved[] = {
        {"faults", "use recoup run to choose the faults"},
        {"stop-at", "remove this --set"},
        {"seed", "use --seed"},
        {"profile", "use --profile"},
    };
    for (size_t i = 0; i < sizeof(reserved) / sizeof(reserved[0]); i++) {
        if (sets_key(set, reserved[i].key)) {
            cli_complain("--set: fuzz sets '%s' for each run; %s", reserved[i].key,
                         reserved[i].remedy);
            return CLI_USAGE;
        }
    }
    return CLI_DONE;
}

// `words` receives the options that repeat the overrides, and must outlive `fuzz`.
static int read_overrides(struct cli_many *many, struct fuzz *fuzz, struct util_text *words)
{
    const struct cli_arguments *arguments = many->arguments;
    int code = CLI_DONE;
    util_text_add(words, util_text_string(&many->overrides.config_words));
    for (uint32_t i = 0; i < arguments->n_given; i++) {
        const struct cli_given *given = &arguments->given[i];
        if (strcmp(fuzz_options[given->option].name, "set") == 0) {
            code = cli_worse(code, check_set(given->value));
            fuzz->is_audit_set = fuzz->is_audit_set || sets_key(given->value, "engine.audit");
            util_text_add(words, " --set ");
            scenario_set_quote(words, given->value);
        }
    }
    fuzz->overrides = many->overrides.scenario;
    fuzz->override_words = util_text_string(words);
    return code;
}

// Warnings about generated values are omitted, because the user cannot act on them.
static int check_sample(const struct fuzz *fuzz, struct scenario *sample)
{
    int status = scenario_or_exit(fuzz_load_sample(fuzz, sample));
    cli_complain_input(sample->errors, sample->n_errors, NULL);
    for (uint32_t i = 0; i < sample->n_warnings; i++) {
        if (strcmp(sample->warnings[i].file, FUZZ_GENERATED_FILE) != 0) {
            cli_complain_input(&sample->warnings[i], 1, "warning");
        }
    }
    return status == SCENARIO_OK ? CLI_DONE : CLI_USAGE;
}

static int load_given(struct cli_many *many, struct fuzz *fuzz, struct scenario *scenario)
{
    char profile[64];
    const char *sets[] = {"faults=[]", profile};
    (void)snprintf(profile, sizeof(profile), "profile=%s",
                   fuzz->profile != NULL ? fuzz->profile : "");
    fuzz->given = scenario;
    return cli_many_load(many, sets, fuzz->profile != NULL ? 2 : 1, scenario);
}

static void show_progress(void *context, uint64_t ended, uint64_t wanted)
{
    char line[64];
    (void)wanted;
    (void)snprintf(line, sizeof(line), "%" PRIu64 " run%s", ended, ended == 1 ? "" : "s");
    cli_many_progress(context, line, pool_clock_ns());
}

static int exit_code(const struct fuzz *fuzz, bool is_interrupted)
{
    if (fuzz->n_groups > 0) { // unexplained failures come first
        return fuzz->groups[0].failure.hazard[0] == '\0' ? CLI_BUG : CLI_FAILED;
    }
    bool has_skipped_all = fuzz->runs == 0 && fuzz->runs_skipped > 0;
    return is_interrupted || has_skipped_all || fuzz->runs_incomplete > 0 ? CLI_INCOMPLETE
                                                                          : CLI_DONE;
}

static int run_campaign(struct cli_many *many, struct fuzz *fuzz)
{
    struct cli_screen screen;
    if (!fuzz_open(fuzz)) {
        cli_complain("%s", fuzz->message);
        return CLI_OUTSIDE;
    }
    fuzz->workers = many->workers;
    fuzz->events = cli_many_events(many, "runs");
    fuzz->events.tick = show_progress;
    cli_signals_watch(&many->signals);
    bool is_ok = fuzz_search(fuzz);
    bool is_interrupted = cli_signals_came(&many->signals);
    cli_many_close_line(many);
    if (is_ok) {
        cli_complain("%s%" PRIu64 " run%s in %.1f s%s", is_interrupted ? "interrupted after " : "",
                     fuzz->runs, fuzz->runs == 1 ? "" : "s",
                     (double)fuzz->search_ns / (double)NS_PER_S,
                     fuzz->n_groups > 0 ? "; shrinking" : "");
    }
    if (!is_ok || !fuzz_shrink_all(fuzz)) {
        cli_complain("%s", fuzz->message);
        return CLI_OUTSIDE;
    }
    is_ok = fuzz_write(fuzz);
    cli_screen_open(&screen, many->arguments);
    fuzz_report(fuzz, &screen.page.style, &screen.text);
    int code = cli_screen_print(&screen);
    if (!is_ok) {
        cli_complain("%s", fuzz->message);
        code = CLI_OUTSIDE;
    }
    return cli_worse(code, exit_code(fuzz, is_interrupted));
}

static int fuzz_execute(const struct cli_program *program, const struct cli_arguments *arguments)
{
    struct cli_many many;
    struct scenario scenario = {0};
    struct fuzz fuzz = {0};
    struct util_text override_words = {0};
    int code = cli_many_init(&many, program, arguments, 0);
    if (code == CLI_DONE) {
        code = read_options(&fuzz, arguments);
    }
    if (code == CLI_DONE) {
        code = read_overrides(&many, &fuzz, &override_words);
    }
    if (code == CLI_DONE && arguments->n_words > 0) {
        code = load_given(&many, &fuzz, &scenario);
    } else if (code == CLI_DONE && fuzz.overrides.n_sets > 0) {
        code = check_sample(&fuzz, &scenario);
    }
    if (code == CLI_DONE) {
        code = run_campaign(&many, &fuzz);
    }
    fuzz_release(&fuzz);
    util_text_release(&override_words);
    scenario_release(&scenario);
    cli_many_release(&many);
    return code;
}

const struct cli_command cli_fuzz = {
    .name = "fuzz",
    .usage = "[JOB] [OPTION]...",
    .summary = "Search for recovery failures with random faults",
    .about = "Without a scenario, it generates random jobs, clusters, settings and faults. With a "
             "scenario, it keeps the job and configuration and replaces the faults. Each distinct "
             "problem is minimized and written to DIR as a scenario. No file is overwritten.\n\n"
             "The exit code is 1 if it finds a known issue, even if every run finishes. It is 3 "
             "if it finds an unexplained invariant violation or a run aborts.\n\n",
    .options = fuzz_options,
    .n_options = sizeof(fuzz_options) / sizeof(fuzz_options[0]),
    .words_max = 1,
    .takes_shipped = true,
    .takes_scenario = true,
    .job = CLI_SIMULATES_JOB,
    .examples = "recoup fuzz my-job.yaml --runs 10  # find what can still go wrong (exit code 1)\n",
    .execute = fuzz_execute,
};
