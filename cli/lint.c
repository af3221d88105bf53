// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup lint`: the resolved scenario, each value with its origin and source; warnings and advice.
#include <stdio.h>
#include <string.h>

#include "campaigns/scenario_files.h"
#include "cli/lint_config.h"
#include "cli/output.h"
#include "cli/overrides.h"
#include "cli/program.h"
#include "results/run/lint.h"
#include "util/shown.h"

static const struct cli_option lint_options[] = {
    {"config", "FILE", CLI_TEXT, true, "Flink's configuration, in any wrapper: what can go wrong"},
    {"seed", "N", CLI_SEED, false, "as of recoup run"},
    {"set", "PATH=VALUE", CLI_TEXT, true, "as of recoup run"},
    {"fault", "'{...}'", CLI_TEXT, true, "as of recoup run"},
    {"format", "text|json|sarif|github", CLI_CHOICE("text|json|sarif|github"), false,
     "how it is printed (text); sarif and github go with --config"},
    {"given", NULL, CLI_FLAG, false, "only what was written: given, config, base, command line"},
    {"assumed", NULL, CLI_FLAG, false, "only what is assumed (with --given: those, too)"},
    {"quiet", NULL, CLI_FLAG, false, "messages alone; files that are no scenarios are left out"},
};

static int print(const struct scenario *scenario, const struct cli_arguments *arguments, bool json)
{
    struct results_lint_choice choice = {cli_arguments_value(arguments, "given") != NULL,
                                         cli_arguments_value(arguments, "assumed") != NULL};
    struct results_text text;
    int code;

    results_text_init(&text);
    if (json) {
        char today[CLI_DATE_SIZE];

        results_lint_json(scenario, &choice, cli_today(today), &text);
    } else {
        results_lint_text(scenario, &choice, cli_width(RESULTS_PAGE_WIDTH_MAX), &text);
    }
    code = json ? cli_output_result(&text) : cli_output_page(&text);
    results_text_release(&text);
    return code;
}

static void complain(const struct scenario *scenario)
{
    cli_complain_input(scenario->errors, scenario->n_errors, NULL);
    if (scenario->errors_cut) {
        cli_complain("more errors follow; mend these first");
    }
    cli_complain_input(scenario->warnings, scenario->n_warnings, "warning");
}

// Known issues are messages about the input, like its warnings, and do not change the exit code.
static int print_hazards(const struct scenario *scenario)
{
    const struct results_style style = {.width = cli_width(RESULTS_PAGE_WIDTH_MIN * 2)};
    struct results_text text = {0};
    struct results_text shown = {0};
    struct results_page page;
    char today[CLI_DATE_SIZE];

    results_page_init(&page, &text, &style);
    results_lint_hazards(scenario, cli_today(today), &page);
    results_shown_lines(&shown, text.data, text.size);
    bool failed = text.failed || shown.failed;
    if (failed) {
        cli_complain("out of memory");
    } else {
        (void)fputs(results_text_string(&shown), stderr);
    }
    results_text_release(&text);
    results_text_release(&shown);
    return failed ? CLI_OUTSIDE : CLI_DONE;
}

// One file. Returns its exit code.
static int lint_file(const struct cli_arguments *arguments,
                     const struct scenario_overrides *overrides, const char *path, bool values)
{
    const char *format = cli_arguments_value(arguments, "format");
    bool json = format != NULL && strcmp(format, "json") == 0;
    struct scenario scenario;
    int error = scenario_load(&scenario, path, overrides);
    int code = error == SCENARIO_OK ? CLI_DONE : CLI_USAGE;

    complain(&scenario);
    if (error == SCENARIO_ENOMEM) {
        cli_complain("out of memory");
        code = CLI_OUTSIDE;
    } else if (values && (code == CLI_DONE || json)) {
        code = cli_worse(print(&scenario, arguments, json), code);
    }
    if (error == SCENARIO_OK) {
        code = cli_worse(code, print_hazards(&scenario));
    }
    scenario_release(&scenario);
    return code;
}

// Any list of files and folders, as a hook passes it.
static int lint_quietly(const struct cli_arguments *arguments,
                        const struct scenario_overrides *overrides)
{
    struct campaign_files files;
    int code = CLI_DONE;

    if (!campaign_files_sift(&files, arguments->words, arguments->n_words)) {
        cli_complain("%s", files.message);
        campaign_files_release(&files);
        return CLI_USAGE;
    }
    for (uint32_t i = 0; i < files.count; i++) {
        if (!files.list[i].serves) {
            code = cli_worse(code, lint_file(arguments, overrides, files.list[i].path, false));
        }
    }
    if (files.n_serving + files.n_other > 0) {
        cli_complain(
            "left out, since they are no scenarios: %u; since they have no 'about' and only "
            "serve as a base: %u",
            (unsigned)files.n_other, (unsigned)files.n_serving);
    }
    campaign_files_release(&files);
    return code;
}

static bool is_given(const struct cli_arguments *arguments, const char *name)
{
    for (uint32_t i = 0; i < arguments->n_given; i++) {
        if (strcmp(arguments->command->options[arguments->given[i].option].name, name) == 0) {
            return true;
        }
    }
    return false;
}

static int lint_execute(const struct cli_program *program, const struct cli_arguments *arguments)
{
    bool quiet = cli_arguments_value(arguments, "quiet") != NULL;
    const char *format = cli_arguments_value(arguments, "format");
    bool values = cli_arguments_value(arguments, "format") != NULL ||
                  cli_arguments_value(arguments, "given") != NULL ||
                  cli_arguments_value(arguments, "assumed") != NULL;
    struct cli_overrides overrides;

    (void)program;
    if (is_given(arguments, "config")) {
        return cli_lint_config(arguments);
    }
    if (arguments->n_words == 0) {
        cli_complain("nothing given: recoup lint SCENARIO, or recoup lint --config FILE");
        return CLI_USAGE;
    }
    if (format != NULL && strcmp(format, "text") != 0 && strcmp(format, "json") != 0) {
        cli_complain("--format %s goes with --config", format);
        return CLI_USAGE;
    }
    int code = cli_overrides_collect(&overrides, arguments);
    if (code == CLI_DONE && (quiet || arguments->n_words > 1) && values) {
        cli_complain("--format, --given and --assumed are for the values of one scenario; name "
                     "one, without --quiet");
        code = CLI_USAGE;
    }
    if (code == CLI_DONE && quiet) {
        code = lint_quietly(arguments, &overrides.scenario);
    } else if (code == CLI_DONE) {
        for (uint32_t i = 0; i < arguments->n_words; i++) {
            code = cli_worse(code, lint_file(arguments, &overrides.scenario, arguments->words[i],
                                             arguments->n_words == 1));
        }
    }
    cli_overrides_release(&overrides);
    return code;
}

const struct cli_command cli_lint = {
    .name = "lint",
    .usage = "SCENARIO... | --config FILE... [OPTION]...",
    .summary = "Checks Flink's configuration, or a scenario and every value in it.",
    .about =
        "With --config, lint reports the known issues of a Flink configuration, with a fix and "
        "its cost. It reads config.yaml, flink-conf.yaml, Kubernetes manifests, Helm values, "
        "Compose files, -D arguments and the response of /jobmanager/config. The exit code is 1 "
        "if it finds an error. `recoup help rules` lists the rules.\n\n"
        "For a scenario, lint prints each value with its origin, and then the known issues that "
        "affect the job. These do not change the exit code, which is 2 for an invalid scenario. "
        "For several scenarios it prints no values. With --quiet it also accepts folders; see "
        "`recoup check --help`.\n\n",
    .options = lint_options,
    .n_options = sizeof(lint_options) / sizeof(lint_options[0]),
    .words_min = 0,
    .words_max = CLI_ARGUMENTS_MAX,
    .missing = "nothing given",
    .execute = lint_execute,
};
