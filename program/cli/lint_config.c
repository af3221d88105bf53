// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "cli/lint_config.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "cli/lint_users.h"
#include "cli/output.h"
#include "hazards/print.h"
#include "loader/flink_keys.h"
#include "util/allocate.h"
#include "util/array.h"
#include "util/nearest.h"

#define STDIN_BYTES_MAX (CONFIG_FILE_BYTES_MAX + 1u)

struct checkup {
    bool quiet; // files that hold no configuration of Flink are left out
    bool has_invalid_file;
    char today[CLI_DATE_SIZE];
    struct cli_lint_files *all; // also the scenarios
    struct config_file *files;
    int *errors; // of reading each file
    const struct cli_lint_file **sources;
    struct cli_overlays overlays;
    struct cli_lint_users users;
    const char *format;
    struct util_text text;
    const char *example;       // the first rule with an error or a warning; or NULL
    struct hazard_case *cases; // only for the formats other than text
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
    char *text = util_malloc(STDIN_BYTES_MAX + 1);
    *size = fread(text, 1, STDIN_BYTES_MAX, stdin);
    if (ferror(stdin) != 0) {
        cli_complain("cannot read standard input: %s", strerror(errno));
        free(text);
        return NULL;
    }
    text[*size] = '\0';
    return text;
}

int cli_read_config(struct config_file *file, const struct util_held *held, const char *path,
                    bool is_layer)
{
    const struct util_held_input *fetched = util_held_find(held, path);
    if (fetched != NULL) {
        return (is_layer ? config_parse_layer : config_parse)(file, path, fetched->text.data,
                                                              fetched->text.size);
    }
    bool is_input = strcmp(path, "-") == 0;
    size_t size = 0;
    char *text = is_input ? read_input(&size) : NULL;
    memset(file, 0, sizeof(*file));
    int code = is_input && text == NULL ? CONFIG_INVALID
               : is_layer               ? config_parse_layer(file, path, text, size)
                                        : config_parse(file, path, text, size);
    free(text);
    return code;
}

static int exit_code(int error)
{
    return error == CONFIG_OK ? CLI_DONE : error == CONFIG_ENOMEM ? CLI_OUTSIDE : CLI_USAGE;
}

int cli_overlays_read(struct cli_overlays *overlays, const struct cli_arguments *arguments,
                      bool is_loaded_again)
{
    int code = CLI_DONE;
    *overlays = (struct cli_overlays){
        .files = util_calloc(arguments->n_given + 1, sizeof(*overlays->files)),
        .is_loaded_again = is_loaded_again};
    for (uint32_t i = 0; i < arguments->n_given; i++) {
        const struct cli_given *given = &arguments->given[i];
        if (strcmp(arguments->command->options[given->option].name, "overlay") == 0) {
            struct config_file *file = &overlays->files[overlays->n++];
            int error = cli_read_config(file, &arguments->held, given->value, true);
            code = cli_worse(code, exit_code(error));
            // The warnings of a client's file depend on the file below it.
            if (error != CONFIG_OK || (!file->has_client && !is_loaded_again)) {
                cli_complain_config(file);
            }
        }
    }
    if (overlays->n > 0 && cli_arguments_value(arguments, "config") == NULL) {
        cli_complain("--overlay requires --config FILE; a scenario can also list both under "
                     "config-file");
        return CLI_USAGE;
    }
    return code;
}

int cli_overlay_apply(struct config_file *file, const struct cli_overlays *overlays, uint32_t index,
                      const char *path)
{
    const struct config_file *overlay = &overlays->files[index];
    int error = config_file_overlay(file, overlay, path);
    if (error != CONFIG_ENOMEM && overlay->has_client &&
        (error != CONFIG_OK || !overlays->is_loaded_again)) {
        cli_complain_config(file->last_overlay);
    }
    if (error == CONFIG_INVALID) {
        cli_complain("%s: " CONFIG_OVERLAY_UNUSED " (%s)", overlay->path, file->path);
    } else if (error != CONFIG_OK) {
        cli_complain("out of memory");
    }
    return exit_code(error);
}

void cli_overlays_release(struct cli_overlays *overlays)
{
    for (uint32_t i = 0; i < overlays->n; i++) {
        config_release(&overlays->files[i]);
    }
    free(overlays->files);
    *overlays = (struct cli_overlays){0};
}

void cli_complain_config(const struct config_file *file)
{
    struct scenario messages;
    (void)scenario_or_exit(scenario_config_messages(&messages, file));
    cli_complain_input(messages.errors, messages.n_errors, NULL);
    cli_complain_input(messages.warnings, messages.n_warnings, "warning");
    scenario_release(&messages);
}

// Comments that accept a rule which does not exist accept nothing, and are told.
static void check_allowances(const struct config *config)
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
        cli_complain("%s:%u: no rule is called '%.40s'; %s%s%s", config->allowances[i].path,
                     (unsigned)config->allowances[i].line, rule,
                     nearest.best != NULL ? "did you mean " : "recoup help rules lists them",
                     nearest.best != NULL ? nearest.best : "", nearest.best != NULL ? "?" : "");
    }
}

void cli_complain_version(const struct config *config)
{
    if (scenario_flink_is_newer(config->version)) {
        cli_complain("%s: warning: " SCENARIO_NEWER_FLINK, config->path, config->version,
                     scenario_flink_version_text(FLINK_VERSIONS - 1));
    }
}

static void read_file(struct checkup *checkup, const struct util_held *held,
                      const struct cli_lint_file *source)
{
    char *path = util_strndup(source->path, cli_lint_path_size(source->path));
    struct config_file *file = &checkup->files[checkup->n_files];
    checkup->sources[checkup->n_files] = source;
    checkup->errors[checkup->n_files++] =
        cli_read_config(file, held, path, checkup->overlays.n > 0);
    free(path);
}

// The cluster that a session job names, if exactly one of the files has it.
static const struct config *session_of(const struct checkup *checkup, const struct config *job)
{
    const struct config *found = NULL;
    uint32_t n = 0;
    for (uint32_t i = 0; job->session != NULL && i < checkup->n_files; i++) {
        for (uint32_t k = 0; checkup->errors[i] == CONFIG_OK && k < checkup->files[i].n_configs;
             k++) {
            const struct config *config = &checkup->files[i].configs[k];
            const struct config_workload *own = &config->jobmanager;
            const char *wanted = job->jobmanager.namespace_name;
            if (config->session == NULL && own->kind == CONFIG_WORKLOAD_OPERATOR &&
                strcmp(own->name, job->session) == 0 &&
                (wanted[0] == '\0' || own->namespace_name[0] == '\0' ||
                 strcmp(wanted, own->namespace_name) == 0)) {
                found = config;
                n++;
            }
        }
    }
    return n == 1 ? found : NULL;
}

// Prints a file's messages, without the warning about a missing session if that is in another file.
static void complain_file(const struct checkup *checkup, const struct config_file *file)
{
    struct config_file layer = {0};
    bool is_joined = false;
    for (uint32_t i = 0; i < file->n_configs && !is_joined; i++) {
        is_joined = session_of(checkup, &file->configs[i]) != NULL;
    }
    is_joined =
        is_joined && config_parse_layer(&layer, file->path, file->text, file->size) == CONFIG_OK;
    struct scenario messages;
    (void)scenario_or_exit(scenario_config_messages(&messages, is_joined ? &layer : file));
    cli_lint_complain(checkup->all, messages.errors, messages.n_errors, NULL);
    cli_lint_complain(checkup->all, messages.warnings, messages.n_warnings, "warning");
    scenario_release(&messages);
    config_release(&layer);
}

// The configuration that FILE#NAME selects. Returns NULL for all of them, and after a message.
static const struct config *selection(const struct config_file *file, const char *given, int *code)
{
    const char *name = given + cli_lint_path_size(given);
    const struct config *config = *name != '\0' ? config_named(file, name + 1) : NULL;
    if (*code == CLI_DONE && *name != '\0' && config == NULL) {
        cli_complain("%s has no configuration '%s'; omit the name to list all of them", file->path,
                     name + 1);
        *code = CLI_USAGE;
    }
    return config;
}

// A finding takes kilobytes and a script can have thousands of jobs, so text keeps no case.
static void add_case(struct checkup *checkup, struct hazard_case *item)
{
    const struct util_style style = {.width = cli_width(UTIL_PAGE_WIDTH_MIN * 2)};
    struct util_page page;
    if (strcmp(checkup->format, "text") != 0) {
        UTIL_ARRAY_RESERVE(checkup->cases, checkup->capacity, checkup->n_cases + 1);
        checkup->cases[checkup->n_cases++] = *item;
        return;
    }
    util_page_init(&page, &checkup->text, &style);
    hazard_print_case(item, &page);
    run_printed_add_case(&checkup->all->printed, item);
    if (checkup->example == NULL && item->report.n_errors + item->report.n_warnings != 0) {
        checkup->example = item->report.findings[0].hazard->name;
    }
    hazard_report_release(&item->report);
}

static void examine(struct checkup *checkup, uint32_t index)
{
    const struct cli_lint_file *source = checkup->sources[index];
    struct config_file *file = &checkup->files[index];
    int error = checkup->errors[index];
    if (file->is_python && (checkup->quiet || !source->is_named)) {
        cli_complain("warning: skipped %s, because Recoup does not read Python", file->path);
        return;
    }
    if (checkup->quiet && file->is_foreign) {
        checkup->n_foreign++;
        return;
    }
    complain_file(checkup, file);
    int code = exit_code(error);
    for (uint32_t i = 0; code == CLI_DONE && i < checkup->overlays.n; i++) {
        code = cli_overlay_apply(file, &checkup->overlays, i, checkup->overlays.files[i].path);
    }
    const struct config *selected = selection(file, source->path, &code);
    checkup->code = cli_worse(checkup->code, code);
    checkup->has_invalid_file = checkup->has_invalid_file || code != CLI_DONE;
    for (uint32_t i = 0; code == CLI_DONE && i < file->n_configs; i++) {
        const struct config *config = &file->configs[i];
        if (selected != NULL && selected != config) {
            continue;
        }
        const struct config *session = session_of(checkup, config);
        if (session != NULL && config_file_join(file, session, config, &config) != CONFIG_OK) {
            util_out_of_memory();
        }
        const char *today = cli_today(checkup->today);
        config = cli_lint_users_add_comments(&checkup->users, file, config, today);
        struct hazard_case item = {.context = hazard_context_of_config(config),
                                   .is_named = file->n_configs > 1};
        item.context.today = today;
        hazard_lint_case(&item, checkup->all->is_strict);
        if (i == 0 || file->configs[i].allowances != file->configs[0].allowances) {
            check_allowances(&file->configs[i]);
        }
        cli_complain_version(config);
        checkup->code = cli_worse(checkup->code, util_verdict_exit_code(item.verdict));
        add_case(checkup, &item);
    }
}

static bool is_reported(const struct checkup *checkup, const struct hazard_finding *finding)
{
    for (uint32_t i = 0; i < checkup->n_cases; i++) {
        const struct hazard_finding *earlier =
            hazard_report_find(&checkup->cases[i].report, finding->hazard);
        if (earlier != NULL && earlier->line == finding->line &&
            earlier->severity == finding->severity && strcmp(earlier->path, finding->path) == 0) {
            return true;
        }
    }
    return false;
}

// A script is judged with its scenario, whose findings are otherwise only printed as messages.
static void add_script_case(struct checkup *checkup, const struct scenario *scenario)
{
    struct hazard_case item = {.context = hazard_context_of_scenario(scenario)};
    uint32_t n = 0;
    item.context.today = cli_today(checkup->today);
    hazard_lint_case(&item, checkup->all->is_strict);
    for (uint32_t i = 0; i < item.report.n_findings; i++) {
        if (is_reported(checkup, &item.report.findings[i])) {
            hazard_report_uncount(&item.report, &item.report.findings[i]);
        } else {
            item.report.findings[n++] = item.report.findings[i];
        }
    }
    item.report.n_findings = n;
    add_case(checkup, &item);
}

static int print(struct checkup *checkup)
{
    struct util_text *text = &checkup->text;

    if (strcmp(checkup->format, "text") == 0) {
        if (checkup->example != NULL) {
            util_text_format(text, "To read about a rule or suppress it: recoup help %s\n",
                             checkup->example);
        }
        return cli_output_page(text);
    }
    if (strcmp(checkup->format, "json") == 0) {
        hazard_cases_json(checkup->cases, checkup->n_cases, checkup->has_invalid_file, text);
    } else if (strcmp(checkup->format, "sarif") == 0) {
        hazard_cases_sarif(checkup->cases, checkup->n_cases, text);
    } else {
        hazard_cases_github(checkup->cases, checkup->n_cases, text);
    }
    return cli_output_result(text);
}

static void checkup_init(struct checkup *checkup, const struct cli_arguments *arguments,
                         size_t files)
{
    const char *format = cli_arguments_value(arguments, "format");
    memset(checkup, 0, sizeof(*checkup));
    checkup->format = format != NULL ? format : "text";
    checkup->quiet = cli_arguments_value(arguments, "quiet") != NULL;
    checkup->files = util_calloc(files, sizeof(*checkup->files));
    checkup->errors = util_calloc(files, sizeof(*checkup->errors));
    checkup->sources = util_calloc(files, sizeof(const struct cli_lint_file *));
}

static void checkup_release(struct checkup *checkup)
{
    for (uint32_t i = 0; i < checkup->n_files; i++) {
        config_release(&checkup->files[i]);
    }
    for (uint32_t i = 0; i < checkup->n_cases; i++) {
        hazard_report_release(&checkup->cases[i].report);
    }
    cli_overlays_release(&checkup->overlays);
    cli_lint_users_release(&checkup->users);
    util_text_release(&checkup->text);
    free(checkup->errors);
    free(checkup->sources);
    free(checkup->files);
    free(checkup->cases);
}

int cli_lint_config(const struct cli_arguments *arguments, struct cli_lint_files *files)
{
    struct checkup checkup;
    checkup_init(&checkup, arguments, (size_t)files->count + 1);
    checkup.all = files;
    int code = cli_overlays_read(&checkup.overlays, arguments, false);
    if (code != CLI_DONE) {
        checkup_release(&checkup);
        return code;
    }
    cli_lint_users_find(&checkup.users, files);
    for (uint32_t i = 0; i < files->count; i++) {
        if (files->list[i].type == CLI_LINT_CONFIG &&
            !cli_lint_users_judge_script(&checkup.users, files->list[i].path)) {
            read_file(&checkup, &arguments->held, &files->list[i]);
        }
    }
    for (uint32_t i = 0; i < checkup.n_files; i++) {
        examine(&checkup, i);
    }
    for (uint32_t i = 0; strcmp(checkup.format, "text") != 0 && i < checkup.users.n_scenarios;
         i++) {
        if (checkup.users.scenarios[i].cluster->script.text != NULL) {
            add_script_case(&checkup, &checkup.users.scenarios[i]);
        }
    }
    if (checkup.n_foreign != 0) {
        cli_complain("skipped files without Flink options: %u",
                     (unsigned)checkup.n_foreign);
    }
    code = cli_worse(checkup.code, print(&checkup));
    checkup_release(&checkup);
    return code;
}
