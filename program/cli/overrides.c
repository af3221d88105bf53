// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/overrides.h"

#include <stdlib.h>
#include <string.h>

#include "cli/lint_config.h"
#include "cli/output.h"
#include "hazards/catalogue.h"
#include "loader/redact.h"
#include "util/allocate.h"
#include "util/shell.h"

static int collect_one(struct cli_overrides *overrides, const char *name, const char *value)
{
    struct scenario_overrides *scenario = &overrides->scenario;

    if (strcmp(name, "set") == 0) {
        if (strchr(value, '=') == NULL || value[0] == '=') {
            cli_complain("--set: expected PATH=VALUE, found '%s'",
                         scenario_key_is_secret(value) ? "***" : value);
            return CLI_USAGE;
        }
        hazard_overrides_add(&overrides->sets, "%s", value);
    } else if (strcmp(name, "fault") == 0) {
        overrides->faults[scenario->n_faults++] = value;
    }
    return CLI_DONE;
}

static int collect_failure(struct cli_overrides *overrides, const struct cli_arguments *arguments)
{
    const char *name = cli_arguments_value(arguments, "failure");
    struct scenario_failure *failure = &overrides->failure;

    failure->pause_ns = (int64_t)cli_arguments_number(arguments, "longest-pause", 0);
    failure->is_all = name != NULL && strcmp(name, SCENARIO_FAILURE_ALL) == 0;
    if (failure->is_all && arguments->command->job != CLI_ADVISES_JOB) {
        cli_complain("--failure: this command takes one type; recoup sweep takes 'all'");
        return CLI_USAGE;
    }
    if (name != NULL && !failure->is_all) {
        failure->type = scenario_failure_find(name);
    }
    if (failure->type == SCENARIO_FAILURE_COUNT) {
        cli_complain("--failure: expected " SCENARIO_FAILURE_WORDS ", scenario%s, found '%s'",
                     arguments->command->job == CLI_ADVISES_JOB ? ", none or all" : " or none",
                     name);
        return CLI_USAGE;
    }
    if (arguments->command->job != CLI_SIMULATES_JOB) {
        return CLI_DONE; // the command chooses the failures itself
    }
    overrides->scenario.failure = name != NULL ? failure : NULL;
    if (failure->pause_ns > 0 && failure->type != SCENARIO_FAILURE_PAUSED) {
        cli_complain("--longest-pause requires --failure pause");
        return CLI_USAGE;
    }
    return CLI_DONE;
}

static void collect_config_words(struct util_text *words, const struct cli_arguments *arguments)
{
    for (uint32_t i = 0; i < arguments->n_given; i++) {
        const char *name = arguments->command->options[arguments->given[i].option].name;

        if (strcmp(name, "config") == 0 || strcmp(name, "overlay") == 0) {
            util_text_format(words, " --%s ", name);
            util_shell_word(words, arguments->given[i].value);
        }
    }
}

int cli_overrides_collect(struct cli_overrides *overrides, const struct cli_arguments *arguments)
{
    struct cli_job *job = &overrides->job;
    int code = CLI_DONE;

    memset(overrides, 0, sizeof(*overrides));
    overrides->faults = util_calloc((size_t)arguments->n_given + 1, sizeof(*overrides->faults));
    if (arguments->command->job != CLI_NO_JOB) {
        code = cli_job_open(job, arguments);
    }
    if (code == CLI_DONE && arguments->command->job != CLI_ADVISES_JOB && job->config != NULL) {
        hazard_overrides_add_config(job->config, job->config_path, &overrides->sets);
    }
    for (uint32_t i = 0; i < arguments->n_given; i++) {
        const struct cli_given *given = &arguments->given[i];
        const char *name = arguments->command->options[given->option].name;

        code = cli_worse(code, collect_one(overrides, name, given->value));
    }
    code = cli_worse(code, collect_failure(overrides, arguments));
    (void)cli_today(overrides->scenario.today);
    overrides->scenario.seed_given = cli_arguments_value(arguments, "seed") != NULL;
    overrides->scenario.seed = cli_arguments_number(arguments, "seed", 0);
    overrides->scenario.sets = overrides->sets.sets;
    overrides->scenario.n_sets = overrides->sets.n_sets;
    overrides->scenario.faults = overrides->faults;
    overrides->scenario.held = &arguments->held;
    collect_config_words(&overrides->config_words, arguments);
    overrides->scenario.text = job->imported.size > 0 ? &job->imported : NULL;
    return code;
}

void cli_overrides_release(struct cli_overrides *overrides)
{
    cli_job_release(&overrides->job);
    hazard_overrides_release(&overrides->sets);
    util_text_release(&overrides->config_words);
    util_text_release(&overrides->advice_command);
    free(overrides->faults);
    memset(overrides, 0, sizeof(*overrides));
}

int cli_load_scenario(struct scenario *scenario, const struct cli_arguments *arguments)
{
    const char *path = arguments->words[0];
    struct cli_overrides overrides;
    int code = cli_overrides_collect(&overrides, arguments);

    if (code == CLI_DONE) {
        code = cli_complain_scenario(scenario, scenario_load(scenario, path, &overrides.scenario));
    }
    cli_overrides_release(&overrides);
    return code;
}

// Options that change what is computed; the others change where it goes.
static bool changes_result(const char *name)
{
    return strcmp(name, "seed") == 0 || strcmp(name, "set") == 0 || strcmp(name, "fault") == 0 ||
           strcmp(name, "invariants") == 0 || strcmp(name, "tie-seed") == 0 ||
           strcmp(name, "config") == 0 || strcmp(name, "overlay") == 0 ||
           strcmp(name, "failure") == 0 || strcmp(name, "longest-pause") == 0;
}

// Command, files, and the options that matter.
static void repeat_words(struct util_text *text, const struct cli_arguments *arguments,
                         const char *command, bool with_seed)
{
    util_text_add(text, command);
    for (uint32_t i = 0; i < arguments->n_words; i++) {
        util_text_char(text, ' ');
        util_shell_file(text, arguments->words[i]);
    }
    for (uint32_t i = 0; i < arguments->n_given; i++) {
        const struct cli_given *given = &arguments->given[i];
        const struct cli_option *option = &arguments->command->options[given->option];

        if (strcmp(command, "explain") == 0 && strcmp(option->name, "invariants") == 0) {
            continue; // explain always checks them
        }
        if (cli_command_is(arguments->command, "curve") &&
            (strcmp(option->name, "failure") == 0 || strcmp(option->name, "longest-pause") == 0)) {
            continue; // curve adds the failure with its time
        }
        if (changes_result(option->name) && (with_seed || strcmp(option->name, "seed") != 0)) {
            util_text_format(text, " --%s ", option->name);
            if (strcmp(option->name, "set") == 0) {
                scenario_set_quote(text, given->value);
            } else {
                util_shell_word(text, given->value);
            }
        }
    }
}

static void repeat(struct util_text *text, const struct cli_program *program,
                   const struct cli_arguments *arguments, const char *command, bool with_seed)
{
    util_shell_word(text, program->name);
    util_text_char(text, ' ');
    repeat_words(text, arguments, command, with_seed);
}

void cli_command_words(struct util_text *text, const struct cli_arguments *arguments)
{
    repeat_words(text, arguments, "run", false);
}

void cli_command_repeat(struct util_text *text, const struct cli_program *program,
                        const struct cli_arguments *arguments)
{
    repeat(text, program, arguments, arguments->command->name, true);
}

// `options` ends with NULL.
static void repeat_options(struct util_text *text, const struct cli_arguments *arguments,
                           const char *const *options)
{
    for (uint32_t i = 0; i < arguments->n_given; i++) {
        const char *name = arguments->command->options[arguments->given[i].option].name;

        for (size_t k = 0; options[k] != NULL; k++) {
            if (strcmp(name, options[k]) == 0) {
                struct util_text value = {0};

                scenario_list_redact(&value, arguments->given[i].value);
                util_text_format(text, " --%s ", name);
                util_shell_word(text, util_text_string(&value));
                util_text_release(&value);
            }
        }
    }
}

void cli_command_sweep_arguments(struct util_text *text, const struct cli_arguments *arguments)
{
    static const char *const options[] = {"vary", "fixes", "runs", "where", "accept", NULL};

    repeat_words(text, arguments, "", true);
    repeat_options(text, arguments, options);
}

void cli_command_resume(struct util_text *text, const struct cli_program *program,
                        const struct cli_arguments *arguments)
{
    static const char *const options[] = {"shard", NULL};

    util_shell_word(text, program->name);
    util_text_format(text, " %s", arguments->command->name);
    cli_command_sweep_arguments(text, arguments);
    repeat_options(text, arguments, options);
}

void cli_command_but_seed(struct util_text *text, const struct cli_program *program,
                          const struct cli_arguments *arguments)
{
    repeat(text, program, arguments, arguments->command->name, false);
}

void cli_command_explain(struct util_text *text, const struct cli_program *program,
                         const struct cli_arguments *arguments)
{
    repeat(text, program, arguments, "explain", true);
}

void cli_command_run(struct util_text *text, const struct cli_program *program,
                     const struct cli_arguments *arguments)
{
    repeat(text, program, arguments, "run", true);
}
