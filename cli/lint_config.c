// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/lint_config.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "cli/output.h"
#include "flink/hazards/doctor.h"
#include "scenarios/loader/flink_keys.h"
#include "util/nearest.h"

#define CASES_MAX 4096u
#define STDIN_BYTES_MAX (CONFIG_FILE_BYTES_MAX + 1u)

struct checkup {
    bool quiet; // files that hold no configuration of Flink are left out
    char today[16];
    struct config_file *files;
    struct doctor_case *cases;
    uint32_t n_files, n_cases, n_foreign;
    int code;
};

static void today_text(char text[16])
{
    time_t now = time(NULL);
    const struct tm *date = gmtime(&now);
    text[0] = '\0';
    (void)(date != NULL ? strftime(text, 16, "%Y-%m-%d", date) : 0);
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
        if (doctor_rule_find(rule) != NULL) {
            continue;
        }
        cli_nearest_init(&nearest, rule);
        for (uint32_t k = 0; k < doctor_rules_count(); k++) {
            cli_nearest_offer(&nearest, doctor_rules_at(k)->id);
        }
        cli_complain("%s:%u: no rule is called '%.40s'; %s%s%s", file->path,
                     (unsigned)config->allowances[i].line, rule,
                     nearest.best != NULL ? "did you mean " : "recoup lint --help lists them",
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
    for (uint32_t i = 0; i < file->n_configs && checkup->n_cases < CASES_MAX; i++) {
        struct doctor_report *report = malloc(sizeof(*report));
        if (report == NULL) {
            cli_complain("out of memory");
            checkup->code = cli_worse(checkup->code, CLI_OUTSIDE);
            return;
        }
        doctor_examine(report, &file->configs[i], checkup->today);
        check_allowances(file, &file->configs[i]);
        checkup->cases[checkup->n_cases++] = (struct doctor_case){file, &file->configs[i], report};
        checkup->code =
            report->n_errors != 0 ? cli_worse(checkup->code, CLI_FAILED) : checkup->code;
    }
}

static void print_text(const struct checkup *checkup, struct results_text *text)
{
    uint32_t open = 0;
    for (uint32_t i = 0; i < checkup->n_cases; i++) {
        const struct doctor_case *item = &checkup->cases[i];
        doctor_report_text(item->report, item->file, item->config, text);
        open += item->report->n_errors + item->report->n_warnings;
    }
    if (open != 0) {
        results_text_add(text, "What a finding means: recoup help ID. Accept one with a comment:\n"
                               "# recoup: allow K8S-RACE until 2027-03-01, the reason\n");
    }
}

static int print(const struct checkup *checkup, const char *format)
{
    struct results_text text;
    int code;

    results_text_init(&text);
    if (strcmp(format, "json") == 0) {
        doctor_json(checkup->cases, checkup->n_cases, &text);
    } else if (strcmp(format, "sarif") == 0) {
        doctor_sarif(checkup->cases, checkup->n_cases, &text);
    } else if (strcmp(format, "github") == 0) {
        doctor_github(checkup->cases, checkup->n_cases, &text);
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
    today_text(checkup->today);
    checkup->files = calloc(files, sizeof(*checkup->files));
    checkup->cases = calloc(CASES_MAX, sizeof(*checkup->cases));
    return checkup->files != NULL && checkup->cases != NULL;
}

static void checkup_release(struct checkup *checkup)
{
    for (uint32_t i = 0; i < checkup->n_files; i++) {
        config_release(&checkup->files[i]);
    }
    for (uint32_t i = 0; i < checkup->n_cases; i++) {
        free(checkup->cases[i].report);
    }
    free(checkup->files);
    free(checkup->cases);
}

int cli_lint_config(const struct cli_arguments *arguments)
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
    for (uint32_t i = 0; i < arguments->n_words; i++) {
        examine(&checkup, arguments->words[i]);
    }
    if (checkup.n_foreign != 0) {
        cli_complain("left out, since they hold no configuration of Flink: %u",
                     (unsigned)checkup.n_foreign);
    }
    int code = cli_worse(checkup.code, print(&checkup, format != NULL ? format : "text"));
    checkup_release(&checkup);
    return code;
}
