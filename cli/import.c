// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup import`: recorded jobs as scenarios.
#define _XOPEN_SOURCE 700
#include <string.h>
#include <unistd.h>

#include "cli/job.h"
#include "cli/output.h"
#include "cli/program.h"
#include "importers/import.h"

#define SPLITS_MAX 100000000

static const struct cli_option import_options[] = {
    {"o", "DIR", CLI_TEXT, false, "the folder that takes the scenarios (the working directory)"},
    {"config", "FILE", CLI_TEXT, false, "the Flink configuration that the scenarios follow"},
    CLI_OVERLAY_OPTION,
    {"exact", NULL, CLI_FLAG, false,
     "write all subtask times to a CSV file next to the scenario"},
    {"splits", "N", CLI_NUMBER(1, SPLITS_MAX), false,
     "number of splits (files) of the largest source"},
};

static bool is_kind(const char *word)
{
    static const char *const kinds[] = {"flink", "spark", "wfcommons", "csv"};

    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        if (strcmp(word, kinds[i]) == 0) {
            return true;
        }
    }
    return false;
}

// Lists --config and then each --overlay. Returns their number.
static uint32_t list_layers(const struct cli_arguments *arguments, const char **layers)
{
    uint32_t n = 0;

    layers[0] = cli_arguments_value(arguments, "config");
    for (uint32_t i = 0; i < arguments->n_given; i++) {
        if (strcmp(import_options[arguments->given[i].option].name, "overlay") == 0) {
            layers[++n] = arguments->given[i].value;
        }
    }
    return layers[0] != NULL || n > 0 ? n + 1 : 0;
}

static int import_execute(const struct cli_program *program, const struct cli_arguments *arguments)
{
    bool named = arguments->n_words > 1 && is_kind(arguments->words[0]);
    const char *folder = cli_arguments_value(arguments, "o");
    bool exact = cli_arguments_value(arguments, "exact") != NULL;
    const char *layers[CLI_ARGUMENTS_MAX + 1];
    uint64_t splits = cli_arguments_number(arguments, "splits", 0);
    struct results_import_request request = {.files = arguments->words + (named ? 1 : 0),
                                             .n_files = arguments->n_words - (named ? 1 : 0),
                                             .kind = named ? arguments->words[0] : NULL,
                                             .folder = folder != NULL ? folder : ".",
                                             .configs = layers,
                                             .n_configs = list_layers(arguments, layers),
                                             .exact = exact,
                                             .splits = (uint32_t)splits,
                                             .unique = (uint64_t)getpid()};
    struct results_text errors;
    struct results_text page;
    enum results_imported outcome;
    int code;

    (void)program;
    if (request.n_configs > 0 && layers[0] == NULL) {
        cli_complain("--overlay needs --config FILE");
        return CLI_USAGE;
    }
    results_text_init(&errors);
    results_text_init(&page);
    outcome = results_import(&request, &page, &errors);
    cli_complain_lines(&errors);
    code = page.size > 0 ? cli_output_page(&page) : CLI_DONE;
    results_text_release(&errors);
    results_text_release(&page);
    return outcome == RESULTS_IMPORTED         ? code
           : outcome == RESULTS_IMPORT_INVALID ? cli_worse(code, CLI_USAGE)
                                               : cli_worse(code, CLI_OUTSIDE);
}

const struct cli_command cli_import = {
    .name = "import",
    .usage = "[KIND] FILE... [--config FILE] [-o DIR]",
    .summary = "Writes scenarios of jobs that ran on Flink or Spark.",
    .about =
        "What a file is, its content says; KIND (flink, spark, wfcommons, csv) refuses others:\n"
        "  flink      archives of the history server; answers of the REST API from /jobs/ID,\n"
        "             with those of /jobs/ID/vertices/ID and /subtasktimes for exact times\n"
        "  spark      event logs, and the folders of rolled ones\n"
        "  wfcommons  workflows in WfFormat 1.5 and later\n"
        "  csv        a table with a row a task, and one with a row a stage\n"
        "All may be compressed by zstd, gzip, LZ4 or Snappy. Streaming jobs are refused.\n"
        "The scenario is run without faults, and its time is compared with the recorded one. What\n"
        "the file does not tell is marked '# assumed'. Without --splits, event log bytes are a\n"
        "lower bound. An archive's Flink version and recovery options are kept; SQL, host names,\n"
        "paths and secrets are not. FILE may be an archive directory of Flink 2.3. Nothing is\n"
        "overwritten. Exit code 2: a file is no recorded job; the others are imported.\n"
        "With --config, the scenario refers to that file instead of the archive's options, so\n"
        "`recoup check` notices changes to it.\n\n",
    .options = import_options,
    .n_options = sizeof(import_options) / sizeof(import_options[0]),
    .words_min = 1,
    .words_max = CLI_ARGUMENTS_MAX,
    .missing = "no file given: recoup import FILE...",
    .examples = "recoup import nightly-etl.json  # an archive of Flink's history server\n"
                "recoup import spark eventlog.zstd -o jobs  # into the folder jobs\n",
    .execute = import_execute,
};
