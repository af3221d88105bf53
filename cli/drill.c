// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/drill.h"

#include <stdio.h>

#include "advisor/postmortem/drill.h"
#include "cli/output.h"

static int predict(struct cli_advisor *advisor, const struct advise_input *input,
                   struct results_summary *summary)
{
    struct advise_job job;
    if (advise_job_open(&job, input) == ADVISE_OK) {
        struct advise_trial trial;
        char crash[64];
        (void)snprintf(crash, sizeof(crash), "faults=[{at: %u%%, kill: master}]",
                       (unsigned)DRILL_PERCENT);
        cli_signals_watch(&advisor->shared.signals);
        advise_trial_run(&job, &(struct advise_variant){.set = crash}, &trial);
        *summary = trial.summary;
        advise_trial_release(&trial);
    }
    int code = cli_advisor_check(advisor, &job);
    advise_job_release(&job);
    return code;
}

int cli_drill(struct cli_advisor *advisor, const struct config_file *file,
              const struct advise_input *input)
{
    struct drill drill = {.file = file, .config = input->config, .job = input->path};
    if (input->config == NULL) {
        cli_complain("--config FILE is missing: the steps depend on where Flink runs");
        return CLI_USAGE;
    }
    int code = input->path != NULL ? predict(advisor, input, &drill.summary) : CLI_DONE;
    if (code == CLI_DONE) {
        struct results_text text = {0};
        struct results_style style;
        cli_style(&style, cli_arguments_value(advisor->shared.arguments, "color"));
        drill_text(&drill, &style, &text);
        code = cli_output_page(&text);
        results_text_release(&text);
    }
    return cli_worse(code, cli_signals_exit(&advisor->shared.signals));
}
