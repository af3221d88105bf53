// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup help`, and the texts of --help, from the tables of commands and options.
#include <stdio.h>
#include <string.h>

#include "cli/output.h"
#include "cli/program.h"
#include "flink/hazards/print.h"
#include "results/run/topics.h"
#include "util/nearest.h"

#define HELP_COLUMN 26u
#define HELP_WIDTH 80u

void cli_help_program(struct results_text *text)
{
    const struct results_style style = {.width = HELP_WIDTH};
    struct results_page page;

    results_text_add(
        text, "Usage: recoup COMMAND [ARGUMENT]...\n"
              "\n"
              "When the JobManager of a long Flink batch job dies, how much finished work comes\n"
              "back, and which lines of your configuration change that? Start with\n"
              "\n"
              "  recoup advise --config YOUR-FLINK.yaml\n"
              "\n"
              "Commands:\n");
    results_page_init(&page, text, &style);
    for (const struct cli_command *const *c = cli_commands(); *c != NULL; c++) {
        char label[16];

        (void)snprintf(label, sizeof(label), "  %s", (*c)->name);
        results_page_wrap(&page, label, 13, RESULTS_PLAIN, (*c)->summary);
    }
    results_text_add(
        text, "\n"
              "Options:\n"
              "  --help     this text; recoup COMMAND --help says more about one command\n"
              "  --version  the version, also -V\n"
              "\n"
              "Exit codes:\n"
              "   0  done, expectations met           5  not deterministic: equal runs differ\n"
              "   1  an expectation was not met       7  a file, disk or pipe failed\n"
              "   2  usage or invalid input; no run  70  internal error\n"
              "   3  an invariant was broken that   130  ended by SIGINT\n"
              "      no active policy explains      143  ended by SIGTERM or SIGHUP\n"
              "   4  cut short at a limit\n"
              "When several apply, the first of 70, 5, 3, 1, 7, 4 wins.\n");
}

static void option_line(struct results_page *page, const char *left, const char *help)
{
    char label[HELP_COLUMN + 1];

    if (strlen(left) + 4 > HELP_COLUMN) {
        results_text_format(page->text, "  %s\n", left);
        left = "";
    }
    (void)snprintf(label, sizeof(label), "%s%s", left[0] != '\0' ? "  " : "", left);
    results_page_wrap(page, label, HELP_COLUMN, RESULTS_PLAIN, help);
}

// Paragraphs are wrapped anew; lines that begin with blanks or a list's word stay as they are.
static void put_about(struct results_page *page, const char *about)
{
    struct results_text words;

    results_text_init(&words);
    while (*about != '\0') {
        size_t size = strcspn(about, "\n");
        bool listed = memchr(about, ' ', size) != NULL && strstr(about, "  ") != NULL &&
                      strstr(about, "  ") < about + size;

        if (size == 0 || listed) {
            if (words.size > 0) {
                results_page_wrap(page, "", 0, RESULTS_PLAIN, results_text_string(&words));
            }
            results_text_clear(&words);
            results_text_bytes(page->text, about, size);
            results_text_char(page->text, '\n');
        } else {
            results_text_add(&words, words.size > 0 ? " " : "");
            results_text_bytes(&words, about, size);
        }
        about += size + (about[size] == '\n' ? 1 : 0);
    }
    results_text_release(&words);
}

// What an example is for stands above it: both would not fit one line.
static void put_examples(struct results_text *text, const char *line)
{
    while (*line != '\0') {
        const char *comment = strstr(line, "  # ");
        size_t size = strcspn(line, "\n");

        if (comment != NULL && comment < line + size) {
            size_t command = (size_t)(comment - line);

            results_text_format(text, "  # %.*s\n", (int)(size - command - 4), comment + 4);
            results_text_format(text, "  %.*s\n", (int)command, line);
        } else {
            results_text_format(text, "  %.*s\n", (int)size, line);
        }
        line += size + (line[size] == '\n' ? 1 : 0);
    }
}

void cli_help_command(const struct cli_command *command, struct results_text *text)
{
    const struct results_style style = {.width = HELP_WIDTH};
    struct results_page page;
    struct results_text words;

    results_page_init(&page, text, &style);
    results_text_init(&words);
    results_text_format(&words, "recoup %s %s", command->name, command->usage);
    results_page_wrap(&page, "Usage: ", 7, RESULTS_PLAIN, results_text_string(&words));
    results_text_release(&words);
    results_text_format(text, "\n%s\n\n", command->summary);
    put_about(&page, command->about);
    results_text_add(text, "Options:\n");
    for (uint32_t i = 0; i < command->n_options; i++) {
        const struct cli_option *option = &command->options[i];
        char left[96];

        (void)snprintf(left, sizeof(left), "%s%s%s%s%s", option->name[1] == '\0' ? "-" : "--",
                       option->name, option->argument != NULL ? " " : "",
                       option->argument != NULL ? option->argument : "",
                       option->repeats ? " ..." : "");
        option_line(&page, left, option->help);
    }
    option_line(&page, "--help", "this text");
    if (command->examples != NULL) {
        results_text_add(text, "\nExamples:\n");
        put_examples(text, command->examples);
    }
}

// Neither a command nor a rule.
static int unknown_topic(const char *word)
{
    struct cli_nearest nearest;

    cli_nearest_init(&nearest, word);
    for (const struct cli_command *const *c = cli_commands(); *c != NULL; c++) {
        cli_nearest_offer(&nearest, (*c)->name);
    }
    for (uint32_t i = 0; i < hazard_count(); i++) {
        cli_nearest_offer(&nearest, hazard_at(i)->name);
    }
    cli_complain("there is no command '%s'%s%s%s", word,
                 nearest.best != NULL ? "; did you mean '" : "; recoup --help lists them",
                 nearest.best != NULL ? nearest.best : "", nearest.best != NULL ? "'?" : "");
    return CLI_USAGE;
}

static int help_execute(const struct cli_program *program, const struct cli_arguments *arguments)
{
    const char *word = arguments->n_words > 0 ? arguments->words[0] : NULL;
    const struct cli_command *command = word != NULL ? cli_command_find(word) : NULL;
    const char *format = cli_arguments_value(arguments, "format");
    const struct results_style style = {.width = cli_width(HELP_WIDTH)};
    bool is_index = word != NULL && (strcmp(word, "rules") == 0 || strcmp(word, "RULE") == 0);
    bool is_markdown = format != NULL && strcmp(format, "markdown") == 0;
    struct results_text text = {0};
    struct results_page page;
    int code;

    (void)program;
    if (is_markdown && !is_index) {
        cli_complain("--format markdown is available only for: recoup help rules");
        return CLI_USAGE;
    }
    results_page_init(&page, &text, &style);
    if (word == NULL) {
        cli_help_program(&text);
    } else if (command != NULL) {
        cli_help_command(command, &text);
    } else if (is_markdown) {
        hazard_print_manual(&text);
    } else if (is_index) {
        hazard_print_index(&page);
    } else if (!results_print_topic(word, &page)) {
        results_text_release(&text);
        return unknown_topic(word);
    }
    code = cli_output_page(&text);
    results_text_release(&text);
    return code;
}

static const struct cli_option help_options[] = {
    {"format", "text|markdown", CLI_CHOICE("text|markdown"), false,
     "output format of `recoup help rules` (text)"},
};

const struct cli_command cli_help = {
    .name = "help",
    .usage = "[COMMAND | NAME | rules]",
    .summary = "Shows help for a command, a rule or another identifier.",
    .about = "NAME is a rule, an H-number, an invariant, a fingerprint layer, a metric, a cause of "
             "lost work or a Flink option.\n\n",
    .options = help_options,
    .n_options = sizeof(help_options) / sizeof(help_options[0]),
    .words_max = 1,
    .examples = "recoup help rules  # list the known issues\n"
                "recoup help K8S-RACE  # explain one of them\n",
    .execute = help_execute,
};
