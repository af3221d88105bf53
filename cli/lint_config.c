// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/lint_config.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "cli/output.h"
#include "flink/hazards/print.h"
#include "scenarios/loader/flink_keys.h"
#include "util/array.h"
#include "util/nearest.h"

#define STDIN_BYTES_MAX (CONFIG_FILE_BYTES_MAX + 1u)

struct checkup {
    bool quiet; // files that hold no configuration of Flink are left out
    char today[CLI_DATE_SIZE];
    struct config_file *files;
    struct hazard_case *cases;
    uint32_t n_files, n_cases, capacity, n_foreign;
    int code;
};

const char *cli_today(char text[CLI_DATE_SIZE])
{
    time_t now = time(NULL);
    const struct tm *date = gmtime(&now);
    return date != NULL && strftime(text, CLI_DATE_SIZE, "%Y-%m-%d", date) > 0 ? text : NULL;
}

// Standard input, terminated; NULL after an error.
static char *read_input(size_t *size)
{
    char *text = malloc(STDIN_BYTES_MAX + 1);
    *size = text != NULL ? fread(text, 1, STDIN_BYTES_MAX, stdin) : 0;
    if (text == NULL || ferror(stdin) != 0) {
        cli_complain("cannot read standard input: %s", strerror(errno));
        free(text);
        return NULL;
    }
    text[*size] = '\0';
    return text;
}

int cli_read_config(struct config_file *file, const char *path)
{
    if (strcmp(path, "-") != 0) {
        return config_read(file, path);
    }
    size_t size = 0;
    char *text = read_input(&size);
    memset(file, 0, sizeof(*file));
    int code = text != NULL ? config_parse(file, "-", text, size) : CONFIG_INVALID;
    free(text);
    return code;
}

void cli_complain_config(const struct config_file *file)
{
    struct scenario messages;
    if (scenario_config_messages(&messages, file) == SCENARIO_OK) {
        cli_complain_input(messages.errors, messages.n_errors, NULL);
        cli_complain_input(messages.warnings, messages.n_warnings, "warning");
    } else {
        cli_complain("out of memory");
    }
    scenario_release(&messages);
}

// Comments that accept a rule which does not exist accept nothing, and are told.
static void check_allowances(const struct config_file *file, const struct config *config)
{
    for (uint32_t i = 0; i < config->n_allowances; i++) {
        const char *rule = config->allowances[i].rule;
        struct cli_nearest nearest;
        if (hazard_find(rule) != NULL) {
            continue;
        }
        cli_nearest_init(&nearest, rule);
        for (uint32_t k = 0; k < hazard_count(); k++) {
            cli_nearest_offer(&nearest, hazard_at(k)->name);
        }
        cli_complain("%s:%u: no rule is called '%.40s'; %s%s%s", file->path,
                     (unsigned)config->allowances[i].line, rule,
                     nearest.best != NULL ? "did you mean " : "recoup help rules lists them",
                     nearest.best != NULL ? nearest.best : "", nearest.best != NULL ? "?" : "");
    }
}

static void examine(struct checkup *checkup, const char *path)
{
    struct config_file *file = &checkup->files[checkup->n_files++];
    int code = cli_read_config(file, path);
    if (checkup->quiet && file->is_foreign) {
        checkup->n_foreign++;
        return;
    }
    cli_complain_config(file);
    if (code != CONFIG_OK) {
        checkup->code = cli_worse(checkup->code, code == CONFIG_ENOMEM ? CLI_OUTSIDE : CLI_USAGE);
        return;
    }
    for (uint32_t i = 0; i < file->n_configs; i++) {
        struct hazard_case item = {.context = hazard_context_of_config(&file->configs[i]),
                                   .is_named = file->n_configs > 1};
        item.context.today = cli_today(checkup->today);
        if (!UTIL_ARRAY_RESERVE(checkup->cases, checkup->capacity, checkup->n_cases + 1) ||
            !hazard_lint(&item.context, &item.report)) {
            hazard_report_release(&item.report);
            cli_complain("out of memory");
            checkup->code = cli_worse(checkup->code, CLI_OUTSIDE);
            return;
        }
        check_allowances(file, &file->configs[i]);
        checkup->cases[checkup->n_cases++] = item;
        checkup->code = cli_worse(checkup->code, item.report.n_errors != 0 ? CLI_FAILED : CLI_DONE);
    }
}

static void print_text(const struct checkup *checkup, struct results_text *text)
{
    const struct results_style style = {.width = cli_width(RESULTS_PAGE_WIDTH_MIN * 2)};
    const char *example = NULL;
    struct results_page page;
    results_page_init(&page, text, &style);
    for (uint32_t i = 0; i < checkup->n_cases; i++) {
        const struct hazard_report *report = &checkup->cases[i].report;
        hazard_print_case(&checkup->cases[i], &page);
        if (example == NULL && report->n_errors + report->n_warnings != 0) {
            example = report->findings[0].hazard->name;
        }
    }
    if (example != NULL) {
        results_text_format(text, "To read about a rule or suppress it: recoup help %s\n", example);
    }
}

static int print(const struct checkup *checkup, const char *format)
{
    struct results_text text;
    int code;

    results_text_init(&text);
    if (strcmp(format, "json") == 0) {
        hazard_cases_json(checkup->cases, checkup->n_cases, &text);
    } else if (strcmp(format, "sarif") == 0) {
        hazard_cases_sarif(checkup->cases, checkup->n_cases, &text);
    } else if (strcmp(format, "github") == 0) {
        hazard_cases_github(checkup->cases, checkup->n_cases, &text);
    } else {
        print_text(checkup, &text);
    }
    code = strcmp(format, "text") == 0 ? cli_output_page(&text) : cli_output_result(&text);
    results_text_release(&text);
    return code;
}

static bool checkup_init(struct checkup *checkup, const struct cli_arguments *arguments)
{
    size_t files = arguments->n_given + arguments->n_words;
    memset(checkup, 0, sizeof(*checkup));
    checkup->quiet = cli_arguments_value(arguments, "quiet") != NULL;
    checkup->files = calloc(files, sizeof(*checkup->files));
    return checkup->files != NULL;
}

static void checkup_release(struct checkup *checkup)
{
    for (uint32_t i = 0; i < checkup->n_files; i++) {
        config_release(&checkup->files[i]);
    }
    for (uint32_t i = 0; i < checkup->n_cases; i++) {
        hazard_report_release(&checkup->cases[i].report);
    }
    free(checkup->files);
    free(checkup->cases);
}

int cli_lint_config(const struct cli_arguments *arguments, const char *const *paths,
                    uint32_t n_paths)
{
    const char *format = cli_arguments_value(arguments, "format");
    struct checkup checkup;
    if (!checkup_init(&checkup, arguments)) {
        cli_complain("out of memory");
        checkup_release(&checkup);
        return CLI_OUTSIDE;
    }
    for (uint32_t i = 0; i < arguments->n_given; i++) {
        const struct cli_given *given = &arguments->given[i];
        if (strcmp(arguments->command->options[given->option].name, "config") == 0) {
            examine(&checkup, given->value);
        }
    }
    for (uint32_t i = 0; i < n_paths; i++) {
        examine(&checkup, paths[i]);
    }
    if (checkup.n_foreign != 0) {
        cli_complain("skipped files without Flink options: %u",
                     (unsigned)checkup.n_foreign);
    }
    int code = cli_worse(checkup.code, print(&checkup, format != NULL ? format : "text"));
    checkup_release(&checkup);
    return code;
}
