// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup examples`: copies the bundled example files.
#include <errno.h>
#include <string.h>

#include "cli/command.h"
#include "cli/output.h"
#include "cli/shipped.h"
#include "util/copy_folder.h"
#include "util/shell.h"

static int print_next_step(const char *folder)
{
    struct results_text text;

    results_text_init(&text);
    results_text_add(&text, "Copied the examples. README.md describes them. Try:\n  cd ");
    results_shell_file(&text, folder);
    results_text_add(&text, "\n  recoup run my-job.yaml\n");
    int code = cli_output_page(&text);
    results_text_release(&text);
    return code;
}

static int examples_execute(const struct cli_program *program,
                            const struct cli_arguments *arguments)
{
    const char *folder = arguments->n_words > 0 ? arguments->words[0] : "recoup-examples";
    char bundled[CLI_PATH_SIZE];

    (void)program;
    if (!cli_shipped_path("examples", bundled)) {
        cli_complain("the examples are missing from share/recoup; reinstall Recoup");
        return CLI_OUTSIDE;
    }
    int error = util_copy_folder(bundled, folder);
    if (error == ENOTEMPTY || error == ENOTDIR) {
        cli_complain("%s is not an empty folder. Specify a new one: recoup examples DIR", folder);
        return CLI_USAGE;
    }
    if (error != 0) {
        cli_complain("cannot copy the examples to %s: %s", folder, strerror(error));
        return CLI_OUTSIDE;
    }
    return print_next_step(folder);
}

const struct cli_command cli_examples = {
    .name = "examples",
    .usage = "[DIR]",
    .summary = "Copy the example files to a folder",
    .about = "The examples in the manual and in --help use these files. DIR must be new or\n"
             "empty. The default is recoup-examples.\n\n",
    .words_max = 1,
    .examples = "recoup examples tutorial  # start the tutorial\n",
    .execute = examples_execute,
};
