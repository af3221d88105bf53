// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup postmortem`: what the logs tell of a crash.
#include <string.h>

#include "advisor/postmortem/postmortem.h"
#include "cli/output.h"
#include "cli/program.h"

static const struct cli_option postmortem_options[] = {
    {"scenario", "FILE", CLI_TEXT, false, "compare the logs with the prediction for this scenario"},
    {"format", "text|json", CLI_CHOICE("text|json"), false, "output format (text)"},
};

static int postmortem_execute(const struct cli_program *program,
                              const struct cli_arguments *arguments)
{
    const char *format = cli_arguments_value(arguments, "format");
    bool json = format != NULL && strcmp(format, "json") == 0;
    struct results_text errors;
    struct results_text page;
    enum results_postmortem outcome;
    int code = CLI_DONE;

    (void)program;
    results_text_init(&errors);
    results_text_init(&page);
    outcome = results_postmortem(arguments->words, arguments->n_words,
                                 cli_arguments_value(arguments, "scenario"), json, &page, &errors);
    cli_complain_lines(&errors);
    if (outcome == RESULTS_POSTMORTEM_NO_MEMORY) {
        cli_complain("out of memory");
        code = CLI_OUTSIDE;
    } else if (outcome == RESULTS_POSTMORTEM_INVALID) {
        code = CLI_USAGE;
    } else {
        code = json ? cli_output_result(&page) : cli_output_page(&page);
    }
    results_text_release(&errors);
    results_text_release(&page);
    return code;
}

const struct cli_command cli_postmortem = {
    .name = "postmortem",
    .usage = "LOG... [OPTION]...",
    .summary = "Analyse the Flink logs of a real failover",
    .about =
        "Specify the logs of the old and the new JobManager and of the TaskManagers, in any order. "
        "Each line must begin with a timestamp. Flink's default log level, INFO, is sufficient.\n\n"
        "For each failover, the report shows the outage by phase, the number of recovered "
        "subtasks, the known issues that caused any loss, and their fixes. It also reports a job "
        "that hangs or whose output may contain duplicate rows.\n\n",
    .options = postmortem_options,
    .n_options = sizeof(postmortem_options) / sizeof(postmortem_options[0]),
    .words_min = 1,
    .words_max = CLI_ARGUMENTS_MAX,
    .missing = "no log given: recoup postmortem LOG...",
    .examples = "recoup postmortem crash/*.log  # show what a failover cost, and why\n",
    .execute = postmortem_execute,
};
