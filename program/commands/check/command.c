// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup check`: every scenario below some paths, against its expectations and its baseline.
#define _XOPEN_SOURCE 700
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/command.h"
#include "cli/lint_config.h"
#include "cli/output.h"
#include "cli/overrides.h"
#include "cli/signals.h"
#include "commands/check/check.h"
#include "commands/check/check_report.h"
#include "commands/check/orphans.h"
#include "experiment/pool/pool.h"
#include "util/allocate.h"
#include "util/names.h"
#include "util/shown.h"

#define WORKERS_MAX 4096u

static const struct cli_option check_options[] = {
    CLI_CONFIG_OPTION,
    CLI_OVERLAY_OPTION,
    {"j", "N", CLI_NUMBER(1, WORKERS_MAX), false, "number of processes (one per processor)"},
    {"name", "GLOB", CLI_TEXT, false, "select scenarios whose name or path matches"},
    {"tag", "TAG", CLI_TEXT, false, "select scenarios with this tag"},
    {"changed-since", "DIR", CLI_TEXT, false,
     "skip jobs that passed as they are with the baselines in this folder"},
    {"baselines", "DIR", CLI_TEXT, false, "folder of the baselines"},
    {"runs", "N", CLI_NUMBER(SCENARIO_BASELINE_CRASHES_MIN, SCENARIO_BASELINE_CRASHES_MAX), false,
     "require statistical baselines and repeat N of their runs"},
    {"extend", "N", CLI_NUMBER(SCENARIO_BASELINE_CRASHES_MIN, SCENARIO_BASELINE_CRASHES_MAX), false,
     "compare at least N runs, even if a statistical baseline has fewer"},
    {"strict", NULL, CLI_FLAG, false, "fail on any difference from the baseline"},
    {"format", "text|json|md", CLI_CHOICE("text|json|md"), false,
     "output format; md is for a pull request (text)"},
    {"tap", NULL, CLI_FLAG, false, "print the results in the Test Anything Protocol"},
    {"junit", "FILE", CLI_TEXT, false, "also write the results as JUnit XML"},
    {"summary", "FILE", CLI_TEXT, false, "also write the results as Markdown"},
    {"color", "auto|never|always", CLI_CHOICE("auto|never|always"), false,
     "use colours (auto, which respects NO_COLOR)"},
};

struct check_command {
    const struct cli_arguments *arguments;
    struct cli_overrides overrides;
    struct check check;
    struct cli_signals signals;
    struct check_orphans orphans;
    struct check_report search;  // of the orphans, if some may be missing
    struct check_report **cases; // of the items, and then of the orphans
    uint32_t n_cases;
    struct util_style style;
    enum { FORMAT_TEXT, FORMAT_JSON, FORMAT_MARKDOWN, FORMAT_TAP } format;
    bool terminal; // progress is drawn there
    bool drawn;
    bool is_summarized;
    bool told;     // that a signal came
    uint32_t next; // item whose line is printed next
    uint32_t workers;
    int written; // exit code of writing to standard output
    char today[CLI_DATE_SIZE];
};

// --- progress and lines --------------------------------------------------------------------------

static void erase_progress(struct check_command *c)
{
    if (c->drawn) {
        (void)util_write_bytes(STDERR_FILENO, "\r\033[K", 4);
        c->drawn = false;
    }
}

static void tick(void *context, uint64_t ended, uint64_t selected)
{
    struct check_command *c = context;
    char line[64];

    if (!c->terminal) {
        return;
    }
    int size = snprintf(line, sizeof(line), "\r\033[K[%u/%u]", (unsigned)ended, (unsigned)selected);
    (void)util_write_bytes(STDERR_FILENO, line, (size_t)size);
    c->drawn = true;
}

// Prints the summary once, and the lines of all items whose predecessors have ended.
static void print_lines(struct check_command *c)
{
    struct util_text lines = {0};
    struct document summary = {0};

    if (!c->is_summarized && c->format == FORMAT_TEXT) {
        check_drift_summary(c->cases, c->check.count, &summary);
        document_finish(&summary, &c->style, &lines);
        util_text_add(&lines, lines.size > 0 ? "\n" : "");
        c->is_summarized = true;
    }
    for (; c->next < c->check.count; c->next++) {
        if (c->check.items[c->next].report.status == CHECK_OPEN) {
            break;
        }
        if (c->format == FORMAT_TEXT) {
            check_line(c->cases[c->next], &c->style, &lines);
        }
    }
    if (lines.size > 0 && c->written == CLI_DONE) {
        erase_progress(c);
        c->written = cli_output_page(&lines);
    }
    util_text_release(&lines);
}

static bool drain(void *context)
{
    struct check_command *c = context;
    bool came = cli_signals_came(&c->signals);

    if (came && !c->told) {
        erase_progress(c);
        cli_complain("interrupted: waiting for the current runs; interrupt again to stop at once");
        c->told = true;
    }
    return came;
}

static void ended(void *context, struct check_item *item)
{
    struct check_command *c = context;

    (void)item;
    if (c->is_summarized || !check_awaits_summary(&c->check)) {
        print_lines(c);
    }
}

// --- the whole -----------------------------------------------------------------------------------

static int read_options(struct check_command *c)
{
    static const struct cli_output_file files[] = {{"junit", UTIL_OUTPUT_JUNIT},
                                                   {"summary", UTIL_OUTPUT_CHECK_SUMMARY}};
    const char *format = cli_arguments_value(c->arguments, "format");
    bool tap = cli_arguments_value(c->arguments, "tap") != NULL;

    if (tap && format != NULL) {
        cli_complain("--tap and --format cannot be combined; choose one");
        return CLI_USAGE;
    }
    c->workers = (uint32_t)cli_arguments_number(c->arguments, "j", pool_default_workers());
    c->format = tap                                             ? FORMAT_TAP
                : format != NULL && strcmp(format, "json") == 0 ? FORMAT_JSON
                : format != NULL && strcmp(format, "md") == 0   ? FORMAT_MARKDOWN
                                                                : FORMAT_TEXT;
    c->terminal = isatty(STDERR_FILENO) == 1;
    cli_style(&c->style, c->arguments);
    return cli_output_files(c->arguments, files, sizeof(files) / sizeof(files[0]));
}

static bool is_folder(const char *path, const char *option)
{
    if (path == NULL || util_is_folder(path)) {
        return true;
    }
    cli_complain("--%s: %s is not a folder", option, path);
    return false;
}

static void tell_skipped_bases(const struct check_command *c)
{
    uint32_t serving = c->check.n_bases;

    if (serving > 0) {
        cli_complain("skipped %u file%s as a base or as the job of a sweep", (unsigned)serving,
                     serving == 1 ? " that is only used" : "s that are only used");
    }
}

static void list_cases(struct check_command *c)
{
    const bool is_complete = check_orphans_find(&c->orphans, &c->check);

    c->cases =
        util_calloc((size_t)c->check.count + c->orphans.count + 1, sizeof(struct check_report *));
    for (uint32_t i = 0; i < c->check.count; i++) {
        c->cases[c->n_cases++] = &c->check.items[i].report;
    }
    for (uint32_t i = 0; i < c->orphans.count; i++) {
        c->cases[c->n_cases++] = check_orphan_report(&c->orphans.list[i]);
    }
    if (!is_complete) {
        c->search = (struct check_report){.path = c->arguments->words[0],
                                          .status = CHECK_JUDGED,
                                          .verdict = UTIL_CANNOT_TELL,
                                          .code = CHECK_CODE_INCOMPLETE};
        util_text_add(&c->search.details, "a baseline may have lost its scenario: ");
        util_shown(&c->search.details, c->orphans.message);
        util_text_char(&c->search.details, '\n');
        c->cases[c->n_cases++] = &c->search;
    }
}

static void complain_of_no_scenario(const struct check_command *c)
{
    cli_complain("found no scenario; a scenario has the key 'version' and either 'job' or "
                 "'base' (other YAML or JSON files: %u)",
                 (unsigned)c->check.files.n_other);
    for (uint32_t i = 0; i < c->orphans.count; i++) {
        if (!c->orphans.list[i].may_be_in_use) {
            cli_complain("the baseline %s has lost its scenario", c->orphans.list[i].path);
        }
    }
}

static int prepare(struct check_command *c, const struct cli_program *program)
{
    struct check_options options = {
        .program = program->name,
        .today = cli_today(c->today),
        .paths = c->arguments->words,
        .n_paths = c->arguments->n_words,
        .overrides = c->overrides.scenario,
        .config_words = util_text_string(&c->overrides.config_words),
        .name = cli_arguments_value(c->arguments, "name"),
        .tag = cli_arguments_value(c->arguments, "tag"),
        .changed_since = cli_arguments_value(c->arguments, "changed-since"),
        .baselines = cli_arguments_value(c->arguments, "baselines"),
        .strict = cli_arguments_value(c->arguments, "strict") != NULL,
        .runs = (uint32_t)cli_arguments_number(c->arguments, "runs", 0),
        .extended_runs = (uint32_t)cli_arguments_number(c->arguments, "extend", 0),
    };
    uint32_t selected = 0;

    if (!is_folder(options.changed_since, "changed-since") ||
        !is_folder(options.baselines, "baselines")) {
        return CLI_USAGE;
    }
    if (!check_prepare(&c->check, &options)) {
        cli_complain("%s", c->check.message);
        return CLI_USAGE;
    }
    for (uint32_t i = 0; i < c->check.count; i++) {
        selected += c->check.items[i].report.status == CHECK_OPEN ? 1 : 0;
    }
    list_cases(c);
    if (c->check.count == 0) {
        complain_of_no_scenario(c);
        return CLI_USAGE;
    }
    if (selected == 0 && options.changed_since == NULL) {
        cli_complain("--name or --tag selects no scenario (scenarios found: %u)",
                     (unsigned)c->check.count);
        return CLI_USAGE;
    }
    tell_skipped_bases(c);
    return CLI_DONE;
}

// Of all that ran, and of what the outside did to it.
static int code_of(const struct check_command *c)
{
    int code = CLI_DONE;

    for (uint32_t i = 0; i < c->n_cases; i++) {
        code = cli_worse(code, (int)c->cases[i]->code);
    }
    return code;
}

static void annotate(struct check_command *c)
{
    const char *github = getenv("GITHUB_ACTIONS");
    struct util_text text;

    if (github == NULL || strcmp(github, "true") != 0) {
        return;
    }
    util_text_init(&text);
    check_annotations(c->cases, c->n_cases, &text);
    (void)util_text_write(&text, STDERR_FILENO);
    util_text_release(&text);
}

static int write_file(struct check_command *c, const char *option, const char *what,
                      void (*render)(struct check_report *const *, uint32_t, struct util_text *))
{
    const char *path = cli_arguments_value(c->arguments, option);
    struct util_text text = {0};

    if (path == NULL) {
        return CLI_DONE;
    }
    render(c->cases, c->n_cases, &text);
    int code = cli_output_replace(path, what, &text);
    util_text_release(&text);
    return code;
}

static int report(struct check_command *c)
{
    struct cli_screen screen;
    struct document trends = {0};

    cli_screen_open(&screen, c->arguments);
    switch (c->format) {
    case FORMAT_JSON:
        check_write_json(c->cases, c->n_cases, RECOUP_VERSION, &screen.text);
        break;
    case FORMAT_MARKDOWN:
        check_markdown(c->cases, c->n_cases, &screen.text);
        break;
    case FORMAT_TAP:
        check_tap(c->cases, c->n_cases, &screen.text);
        break;
    case FORMAT_TEXT:
        for (uint32_t i = c->check.count; i < c->n_cases; i++) {
            check_line(c->cases[i], &c->style, &screen.text);
        }
        check_trend_summary(c->cases, c->n_cases, &trends);
        document_finish(&trends, &c->style, &screen.text);
        check_total(c->cases, c->n_cases, &c->style, &screen.text);
        break;
    }
    // What could not be written before is not tried, and not complained of, again.
    int code = c->written != CLI_DONE ? c->written : cli_screen_print(&screen);
    util_text_release(&screen.text);
    annotate(c);
    code = cli_worse(code, write_file(c, "junit", "JUnit file", check_junit));
    return cli_worse(code, write_file(c, "summary", "Markdown file", check_markdown));
}

static int run(struct check_command *c)
{
    struct check_events events = {{.context = c, .drain = drain, .tick = tick}, ended};
    uint32_t result;

    result = check_execute_all(&c->check, c->workers, &events);
    print_lines(c); // those that waited for the summary when the check was interrupted
    erase_progress(c);
    if (result == CHECK_CODE_OUTSIDE) {
        cli_complain("%s", c->check.message);
        return CLI_OUTSIDE;
    }
    if (result == CHECK_CODE_INCOMPLETE) {
        cli_complain("the check is incomplete and reports only the scenarios that ran; run it "
                     "again");
    }
    if (cli_signals_exit(&c->signals) == CLI_TERMINATED) {
        return cli_worse(report(c), CLI_TERMINATED);
    }
    return cli_worse(cli_worse(code_of(c), report(c)),
                     result == CHECK_CODE_INCOMPLETE ? CLI_INCOMPLETE : CLI_DONE);
}

static int check_execute(const struct cli_program *program, const struct cli_arguments *arguments)
{
    struct check_command c;
    int code;

    memset(&c, 0, sizeof(c));
    c.arguments = arguments;
    code = read_options(&c);
    code = code == CLI_DONE ? cli_overrides_collect(&c.overrides, arguments) : code;
    if (code == CLI_DONE) {
        code = prepare(&c, program);
        if (code == CLI_DONE) {
            cli_signals_watch(&c.signals);
            code = run(&c);
        }
        check_orphans_release(&c.orphans);
        check_release(&c.check);
    }
    cli_overrides_release(&c.overrides);
    util_text_release(&c.search.details);
    free(c.cases);
    return code;
}

const struct cli_command cli_check = {
    .name = "check",
    .usage = "PATH... [OPTION]...",
    .summary = "Compare scenarios with their baselines",
    .about =
        "PATH is a scenario, a folder or a single recorded job. In a folder, a file is a scenario "
        "if it has the key 'version' and either 'job' or 'base'. Its baseline is NAME.yaml in the "
        "nearest folder named 'baselines' or 'results/baselines', searching upwards. "
        "`recoup bless` records baselines. With --config, that configuration is compared with the "
        "recorded one.\n\n"
        "The exit code is 1 if a scenario misses its expectations, or has wrong output that no "
        "file accepts. A statistical baseline also fails if a failure type clearly causes more "
        "failed or hung runs, delay or lost work, or if a run without a failure takes more time or "
        "I/O. It fails if the change disables recovery, or brings in an error or a rule that "
        "damages the output. A baseline of single seeds fails if a metric exceeds its tolerance, "
        "or if the run changed although the scenario and the model did not.\n\n"
        "The exit code is 4 if check cannot tell: a rise may be chance, an expectation was not "
        "tested, an option that is not modelled has changed, the Flink files have changed a value "
        "that the scenario also sets, a baseline has lost its scenario or belongs to another, "
        "or a scenario has neither a baseline nor `expect`. --extend makes more runs, and changes "
        "no baseline.\n\n",
    .options = check_options,
    .n_options = sizeof(check_options) / sizeof(check_options[0]),
    .words_min = 1,
    .words_max = CLI_ARGUMENTS_MAX,
    .missing = "no path given: recoup check PATH...",
    .takes_shipped = true,
    .job = CLI_CHECKS_JOBS,
    .examples = "recoup bless my-job.yaml --runs 20 --why 'first baseline'  # record a baseline\n"
                "recoup check my-job.yaml --junit junit.xml  # check it and write a report for "
                "CI\n",
    .execute = check_execute,
};
