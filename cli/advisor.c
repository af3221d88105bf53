// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/advisor.h"

#include "cli/output.h"

static enum advise_status execute(void *context, struct campaign_many *campaign)
{
    struct cli_advisor *c = context;

    c->code = cli_many_execute(&c->shared, campaign, 0);
    if (c->code == CLI_DONE && cli_many_judge(campaign, 0, false) == CLI_OUTSIDE) {
        c->code = CLI_OUTSIDE;
    }
    if (c->code != CLI_DONE) {
        return ADVISE_ABORTED;
    }
    return c->shared.drained ? ADVISE_INTERRUPTED : ADVISE_OK;
}

struct advise_input cli_advisor_input(struct cli_advisor *advisor)
{
    return (struct advise_input){.overrides = &advisor->shared.overrides.scenario,
                                 .today = cli_today(advisor->today),
                                 .seeds = advisor->shared.runs,
                                 .version = RECOUP_VERSION,
                                 .execute = execute,
                                 .execute_context = advisor};
}

int cli_advisor_check(const struct cli_advisor *advisor, const struct advise_job *job)
{
    if (job->status == ADVISE_INVALID) {
        cli_complain_input(job->rejected.errors, job->rejected.n_errors, NULL);
        return CLI_USAGE;
    }
    if (job->status == ADVISE_NO_MEMORY) {
        cli_complain("out of memory");
        return CLI_OUTSIDE;
    }
    return job->status == ADVISE_ABORTED ? advisor->code : CLI_DONE;
}
