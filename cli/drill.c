// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/drill.h"

#include <stdlib.h>

#include "advisor/postmortem/drill.h"
#include "cli/output.h"
#include "results/statistics/compare.h"

static int print(struct cli_many *shared, struct drill *drill, const struct campaign_many *many)
{
    const struct results_record **runs =
        calloc((size_t)many->n_seeds + 1, sizeof(const struct results_record *));
    struct results_style style;
    struct results_text text;
    int code = CLI_OUTSIDE;

    results_text_init(&text);
    cli_style(&style, cli_arguments_value(shared->arguments, "color"));
    for (uint32_t i = 0; runs != NULL && i < many->n_seeds; i++) {
        if (many->runs[i].ended) {
            runs[i] = &many->runs[i].record;
        }
    }
    if (runs != NULL && results_summarize(runs, many->n_seeds, &drill->summary)) {
        drill_text(drill, &style, &text);
        code = cli_output_page(&text);
    } else {
        cli_complain("out of memory");
    }
    free(runs);
    results_text_release(&text);
    return code;
}

static int simulate(struct cli_many *shared, const struct campaign_advise_options *options,
                    struct campaign_many *many)
{
    struct scenario scenario = {0};
    int status = campaign_advise_load(options, DRILL_PERCENT, &scenario);
    // Warnings are left to `recoup lint`.
    int code = status == SCENARIO_OK ? CLI_DONE : cli_complain_scenario(&scenario, status);

    if (code == CLI_DONE && !campaign_many_init(many, 1, scenario.config.seed, shared->runs)) {
        cli_complain("out of memory");
        code = CLI_OUTSIDE;
    }
    if (code != CLI_DONE) {
        scenario_release(&scenario);
        return code;
    }
    many->cases[0].scenario = scenario;
    many->version = options->version;
    cli_signals_watch(&shared->signals);
    code = cli_many_execute(shared, many, 0);
    // Runs without a result would bias the prediction.
    return code == CLI_DONE && cli_many_judge(many, 0, false) == CLI_OUTSIDE ? CLI_OUTSIDE : code;
}

int cli_drill(struct cli_many *shared, const struct campaign_advise_options *options)
{
    struct drill drill = {.file = options->file, .config = options->config, .job = options->path};
    struct campaign_many many = {0};
    int code = CLI_DONE;

    if (options->file == NULL) {
        cli_complain("--config FILE is missing: the steps depend on where Flink runs");
        return CLI_USAGE;
    }
    if (options->path != NULL) {
        code = simulate(shared, options, &many);
    }
    code = code == CLI_DONE ? print(shared, &drill, &many) : code;
    campaign_many_release(&many);
    return cli_worse(code, cli_signals_exit(&shared->signals));
}
