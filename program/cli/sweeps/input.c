// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "cli/sweeps/input.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/inputs/pipes.h"
#include "cli/output.h"
#include "experiment/scenario_files.h"
#include "import/import.h"
#include "loader/flink_keys.h"
#include "loader/flink_memory.h"
#include "loader/metrics.h"
#include "loader/units.h"
#include "loader/vocabulary.h"
#include "tuning/default_sweep.h"
#include "tuning/shared_fixes.h"
#include "util/allocate.h"
#include "util/json.h"
#include "util/names.h"

static int print_messages(const struct scenario_sweep *sweep, int status)
{
    int code = cli_complain_sweep(sweep, status);
    cli_complain_sweep_messages(sweep->warnings, sweep->n_warnings, "warning");
    return code;
}

static int check_shared_fixes(const struct advise_job *job, const struct scenario_sweep *sweep)
{
    struct util_text problem = {0};
    const bool can_share = tuning_can_share_fixes(job, sweep, &problem);

    if (!can_share) {
        cli_complain("%s", util_text_string(&problem));
    }
    util_text_release(&problem);
    return can_share ? CLI_DONE : CLI_USAGE;
}

static int add_advised_fixes(struct cli_sweeper *sweeper, struct scenario_sweep_source source)
{
    struct scenario_sweep *sweep = &sweeper->sweep;
    struct proposal *proposal = sweeper->proposal;
    const struct advise_input input = sweep_job_of_file(&sweeper->source, sweep, sweeper->input);
    struct scenario_sweep_draft plan = {0};

    if (advise_job_open(proposal->job, &input) == ADVISE_OK) {
        proposal_make(proposal, sweep);
    }
    int code = cli_advisor_check(sweeper->advisor, proposal->job);

    code = code == CLI_DONE ? check_shared_fixes(proposal->job, sweep) : code;
    if (code == CLI_DONE) {
        tuning_draft_plan(proposal, sweep, &plan);
        source.plan = &plan;
        code = print_messages(sweep, scenario_sweep_add_plan(sweep, &source));
        sweep->n_fixed_rules = proposal_count_fixes(&proposal->plan);
    }
    scenario_draft_release(&plan);
    return code;
}

// The first point stands for the job.
static void adapt_to_job(const struct cli_arguments *arguments, struct scenario_sweep *sweep)
{
    struct scenario scenario = {0};

    sweep->accepts_duplicates = cli_arguments_value(arguments, "accept") != NULL;
    if (sweep->n_points > 0 &&
        scenario_or_exit(scenario_point_load(sweep, sweep->points, 0, &scenario)) == SCENARIO_OK) {
        const struct hazard_context context = hazard_context_of_scenario(&scenario);

        (void)cli_today(scenario.today); // a comment can have expired
        sweep->accepts_duplicates &= config_find_limit(scenario.flink, scenario.today) == NULL;
        sweep->accepts_duplicates |= scenario_accepts_duplicates(&scenario);
        tuning_adapt_runs(&context, sweep);
    }
    scenario_release(&scenario);
}

static int load_file(struct cli_sweeper *sweeper)
{
    struct cli_advisor *advisor = sweeper->advisor;
    struct scenario_sweep *sweep = &sweeper->sweep;
    static const char *const options[] = {"vary", "print-sweep"};
    const struct cli_arguments *arguments = advisor->shared.arguments;
    const struct cli_overrides *overrides = &advisor->shared.overrides;
    const struct cli_job *job = &overrides->job;
    struct scenario_failure failure = overrides->failure;
    const char *path = arguments->words[0];
    // The loader reports a file that cannot be read, which matters more than the options.
    bool is_readable = cli_pipes_is(path) || access(path, R_OK) == 0;
    for (size_t i = 0; is_readable && i < sizeof(options) / sizeof(options[0]); i++) {
        if (cli_arguments_value(arguments, options[i]) != NULL) {
            cli_complain("--%s needs a scenario or a recorded job, and %s is neither; a sweep file "
                         "has its own keys (recoup list sweep)",
                         options[i], arguments->words[0]);
            return CLI_USAGE;
        }
    }
    if (cli_arguments_value(arguments, "failure") == NULL) {
        failure.type = SCENARIO_FAILURE_COUNT;
    }
    uint32_t n_paths = job->config != NULL ? job->config->n_overlays + 1 : 0;
    const char **paths = util_calloc((size_t)n_paths + 1, sizeof(*paths));
    for (uint32_t i = 0; i < n_paths; i++) {
        paths[i] = i == 0 ? job->config_path : job->config->overlays[i - 1];
    }
    const struct scenario_sweep_flags flags = {
        .failure = &failure,
        .config_paths = paths,
        .n_config_paths = n_paths,
        .sets = overrides->scenario.sets,
        .n_sets = overrides->scenario.n_sets,
        .replications = (uint32_t)cli_arguments_number(arguments, "runs", 0),
        .seed = overrides->scenario.seed_given ? &overrides->scenario.seed : NULL,
        .is_advised = cli_arguments_value(arguments, "fixes") != NULL};
    const struct scenario_sweep_source source = {
        .path = path, .importer = import_scenario, .held = &arguments->held, .flags = flags};
    int status = scenario_sweep_import(sweep, &source);
    int code = status == SCENARIO_OK && sweep->is_advised
                   ? add_advised_fixes(sweeper, source)
                   : print_messages(sweep, status);
    free((void *)paths);
    memcpy(sweep->today, overrides->scenario.today, sizeof(sweep->today));
    if (code == CLI_DONE) {
        adapt_to_job(arguments, sweep);
    }
    return code;
}

// Appends "1000 is 1 s" if the text is a whole number other than 0. The loader rejects fractions.
static void add_reading(const char *number, int digits, bool is_size, struct util_text *readings)
{
    char bare[SCENARIO_UNITS_TEXT];
    char read[SCENARIO_UNITS_TEXT];
    int64_t value = 0;
    (void)snprintf(bare, sizeof(bare), "%.*s", digits, number);
    if ((is_size ? scenario_units_flink_size : scenario_units_flink_duration)(bare, &value) !=
            SCENARIO_UNITS_OK ||
        value == 0) {
        return;
    }
    (is_size ? scenario_units_size_text : scenario_units_duration_text)(value, read);
    util_text_format(readings, "%s%s is %s", readings->size > 0 ? ", " : "", bare, read);
}

// Flink reads a bare number as milliseconds or bytes, but min-pause=10 may not mean 10 ms. The
// loader asks for the units of all other paths.
static void warn_of_bare_numbers(const char *vary, const char *equals)
{
    static const char delimiters[] = ",[]{}:";
    char name[128];
    (void)snprintf(name, sizeof(name), "%.*s", (int)(equals - vary), vary);
    const char *key = scenario_flink_key_of_path(name);
    const struct scenario_option *row = key != NULL ? &scenario_flink_keys_find(key)->option : NULL;
    bool is_size =
        row != NULL && (row->type == SCENARIO_SIZE || strcmp(key, SCENARIO_FRAME_KEY) == 0);
    if (!is_size && (row == NULL || row->type != SCENARIO_DURATION)) {
        return;
    }
    struct util_text readings = {0};
    for (const char *at = equals + 1; *at != '\0'; at += strspn(at, delimiters)) {
        const char *end = at + strcspn(at, delimiters);
        const char *number = at + strspn(at, " \t'\"");
        int digits = (int)strspn(number, "0123456789.");
        bool is_label = at - vary >= 6 && strncmp(at - 6, "label:", 6) == 0;
        bool is_bare = number + digits + strspn(number + digits, " \t'\"") == end;
        if (is_bare && !is_label) {
            add_reading(number, digits, is_size, &readings);
        }
        at = end;
    }
    if (readings.size > 0) {
        cli_complain("warning: --vary %s: as in Flink, a number without a unit is in %s: %s", name,
                     is_size ? "bytes" : "milliseconds", util_text_string(&readings));
    }
    util_text_release(&readings);
}

static bool is_axis(const char *vary, const char *path)
{
    return strncmp(vary, path, strlen(path)) == 0 && vary[strlen(path)] == '=';
}

// A printed sweep may be saved in any folder, so its configurations get absolute paths.
static void add_absolute_configs(const char *list, struct hazard_overrides *vary)
{
    struct util_text values = {0};
    char *folder = realpath(".", NULL);
    for (const char *at = list; *at != '\0'; at += strspn(at, ", ")) {
        int size = (int)strcspn(at, ",");
        bool is_relative = at[0] != '/' && folder != NULL;
        char *path =
            util_format("%s%s%.*s", is_relative ? folder : "", is_relative ? "/" : "", size, at);
        util_text_add(&values, values.size > 0 ? ", " : "");
        util_yaml_scalar(&values, path);
        free(path);
        at += size;
    }
    hazard_overrides_add(vary, SCENARIO_SWEEP_CONFIG_AXIS "=%s", util_text_string(&values));
    util_text_release(&values);
    free(folder);
}

static bool varies_secret(const char *vary)
{
    struct util_text path = {0};
    util_text_bytes(&path, vary, strcspn(vary, "="));
    bool is_secret = scenario_path_is_secret(util_text_string(&path));
    util_text_release(&path);
    return is_secret;
}

static int collect_axes(const struct cli_arguments *arguments, bool is_printed,
                        struct hazard_overrides *vary)
{
    for (uint32_t i = 0; i < arguments->n_given; i++) {
        const struct cli_given *given = &arguments->given[i];
        const char *equals = strchr(given->value, '=');
        if (strcmp(arguments->command->options[given->option].name, "vary") != 0) {
            continue;
        }
        if (varies_secret(given->value)) {
            cli_complain("--vary: this option may hold a secret, and does not affect results");
            return CLI_USAGE;
        }
        if (equals != NULL) {
            warn_of_bare_numbers(given->value, equals);
        }
        if (is_printed && equals != NULL && is_axis(given->value, SCENARIO_SWEEP_CONFIG_AXIS) &&
            strpbrk(equals, "[{'\"") == NULL) {
            add_absolute_configs(equals + 1, vary);
        } else {
            hazard_overrides_add(vary, "%s", given->value);
        }
    }
    return CLI_DONE;
}

// `given` is the failure of --failure, or NULL.
static int check_failure(const struct advise_job *job, const struct scenario_failure *given)
{
    if (given != NULL && given->is_all &&
        (job->varies_failure || given->type != job->input.failure.type ||
         advise_job_varies(job, SCENARIO_SWEEP_FAILURE_AXIS))) {
        cli_complain("--failure all sets the failures that --vary changes; remove one of the two");
        return CLI_USAGE;
    }
    if (given != NULL && given->type != job->input.failure.type) {
        cli_complain("warning: --failure is not used, because --vary faults lists all faults");
    }
    if (job->input.failure.type == SCENARIO_FAILURE_SCENARIO && job->input.n_vary == 0 &&
        job->scenario.config.n_faults == 0) {
        cli_complain("--failure scenario: this job has no faults; add one, or select another type");
        return CLI_USAGE;
    }
    return CLI_DONE;
}

static bool has_unknown_path(const struct advise_input *input)
{
    bool is_unknown = false;
    for (uint32_t i = 0; !is_unknown && i < input->n_vary; i++) {
        char *given = util_strndup(input->vary[i], strcspn(input->vary[i], "="));
        const char *path = scenario_full_name(SCENARIO_NAMES_PATH, given);
        is_unknown = !scenario_path_starts_with_key(path) && scenario_path_option(path) == NULL &&
                     strcmp(path, SCENARIO_SWEEP_FAILURE_AXIS) != 0;
        free(given);
    }
    return is_unknown;
}

// Proposing the fixes takes runs and needs the values of the axes, so these are read first.
static int read_axes(struct advise_job *job, struct scenario_sweep *varied)
{
    const int code = cli_complain_sweep(varied, tuning_read_varied(job, varied));

    if (code != CLI_DONE && has_unknown_path(&job->input)) {
        cli_complain("--vary takes an option or a path, such as cluster.workers or "
                     "faults.NAME.every.exponential.mean; recoup lint --verbose lists the paths");
    }
    return code;
}

static int open_job(struct cli_sweeper *sweeper, bool is_printed)
{
    struct cli_advisor *advisor = sweeper->advisor;
    struct advise_input input = sweeper->input;
    struct advise_job *job = sweeper->proposal->job;
    int code = collect_axes(advisor->shared.arguments, is_printed, &sweeper->vary);

    if (input.failure.type == SCENARIO_FAILURE_NONE && sweeper->vary.n_sets == 0) {
        cli_complain("--failure none needs --vary, because the default settings act on failures");
        code = CLI_USAGE;
    }
    input.vary = sweeper->vary.sets;
    input.n_vary = sweeper->vary.n_sets;
    input.sweep = NULL;
    if (code == CLI_DONE && advise_job_open(job, &input) == ADVISE_OK &&
        advise_job_settle_failure(job) == ADVISE_OK) {
        code = check_failure(job, input.chooses_failure ? NULL : &input.failure);
    }
    // The advice has the note on its screen.
    if (job->note[0] != '\0' && input.keeps_profile) {
        cli_complain("%s", job->note);
    }
    return code == CLI_DONE ? cli_advisor_check(advisor, job) : code;
}

static int load_job(struct cli_sweeper *sweeper, bool is_printed)
{
    struct scenario_sweep *sweep = &sweeper->sweep;
    struct advise_job *job = sweeper->proposal->job;
    struct scenario_sweep varied = {0};
    struct util_text text = {0};
    int code = open_job(sweeper, is_printed);

    code = code == CLI_DONE && sweeper->vary.n_sets > 0 ? read_axes(job, &varied) : code;
    // Varied files get no fixes.
    if (code == CLI_DONE && !advise_job_varies(job, SCENARIO_SWEEP_CONFIG_AXIS)) {
        code = check_shared_fixes(job, &varied);
    }
    if (code == CLI_DONE) {
        proposal_make(sweeper->proposal, &varied);
        code = cli_advisor_check(sweeper->advisor, job);
    }
    if (code == CLI_DONE) {
        // The printed file may be saved in any folder.
        char *absolute = is_printed ? realpath(job->input.path, NULL) : NULL;
        const char *path = absolute != NULL ? absolute : job->input.path;

        code = print_messages(
            sweep, tuning_load_sweep(sweeper->proposal, path, &varied, sweeper->is_shown, sweep));
        free(absolute);
    }
    if (code == CLI_DONE && is_printed) {
        util_text_add(&text, sweep->file_text);
        code = cli_output_result(&text);
    }
    scenario_sweep_release(&varied);
    util_text_release(&text);
    return code;
}

int cli_sweeper_read(struct cli_sweeper *sweeper)
{
    struct scenario_sweep *sweep = &sweeper->sweep;
    const struct cli_arguments *arguments = sweeper->advisor->shared.arguments;
    const struct cli_job *job = &sweeper->advisor->shared.overrides.job;
    bool is_printed = cli_arguments_value(arguments, "print-sweep") != NULL;

    if (job->imported.size == 0 &&
        (cli_pipes_is(job->path) || experiment_kind_of(job->path) != EXPERIMENT_KIND_SCENARIO)) {
        return load_file(sweeper);
    }
    const int code = load_job(sweeper, is_printed);

    // Such a failure is among the sweep's settings, where it looks like a fault of the scenario.
    if (code == CLI_DONE && sweeper->proposal->job->varies_failure) {
        const struct scenario *own = &sweeper->proposal->job->scenario;
        sweep->changes_faults = true;
        sweep->n_replaced_faults = own->config.n_faults - scenario_count_kept_faults(own);
    }
    return code;
}
