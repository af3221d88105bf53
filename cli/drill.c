// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/drill.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "advisor/postmortem/drill.h"
#include "cli/output.h"

static int print(struct cli_many *shared, struct drill *drill, const struct campaign_many *many)
{
    // Copies that borrow what the campaign's records own.
    struct results_record *runs = calloc((size_t)many->n_seeds + 1, sizeof(*runs));
    struct results_style style;
    struct results_text text;
    int code = CLI_OUTSIDE;

    results_text_init(&text);
    cli_style(&style, cli_arguments_value(shared->arguments, "color"));
    for (uint32_t i = 0; runs != NULL && i < many->n_seeds; i++) {
        if (many->runs[i].ended) {
            runs[drill->n_runs++] = many->runs[i].record;
        }
    }
    drill->runs = runs;
    if (runs != NULL && drill_text(drill, &style, &text)) {
        code = cli_output_page(&text);
    } else {
        cli_complain("out of memory");
    }
    free(runs);
    results_text_release(&text);
    return code;
}

int cli_drill(struct cli_many *shared, const struct campaign_advise_options *options)
{
    struct drill drill = {.file = options->file, .config = options->config, .job = options->path};
    struct campaign_many many;
    int code = CLI_DONE;

    if (options->file == NULL) {
        cli_complain("--config FILE is missing: the steps depend on where Flink runs");
        return CLI_USAGE;
    }
    if (!campaign_many_init(&many, 1, 1, options->path != NULL ? shared->runs : 0)) {
        campaign_many_release(&many);
        cli_complain("out of memory");
        return CLI_OUTSIDE;
    }
    many.version = options->version;
    if (options->path != NULL) {
        // Warnings are for those who run the scenario; lint has them.
        int status = campaign_advise_load(options, DRILL_PERCENT, &many.cases[0].scenario);
        code = status == SCENARIO_OK ? CLI_DONE
                                     : cli_complain_scenario(&many.cases[0].scenario, status);
        cli_signals_watch(&shared->signals);
        code = code == CLI_DONE ? cli_many_execute(shared, &many, 0) : code;
    }
    code = code == CLI_DONE ? print(shared, &drill, &many) : code;
    campaign_many_release(&many);
    return cli_worse(code, cli_signals_exit(&shared->signals));
}
