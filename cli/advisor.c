// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/advisor.h"

#include "cli/output.h"
#include "cli/sweeper.h"

static enum advise_status execute(void *context, struct campaign_many *campaign)
{
    struct cli_advisor *c = context;

    c->code = cli_many_execute(&c->shared, campaign, 0);
    for (uint32_t i = 0; c->code == CLI_DONE && i < campaign->n_cases; i++) {
        c->code = cli_many_judge(campaign, i, false) == CLI_OUTSIDE ? CLI_OUTSIDE : CLI_DONE;
    }
    if (c->code != CLI_DONE) {
        return ADVISE_ABORTED;
    }
    return c->shared.drained ? ADVISE_INTERRUPTED : ADVISE_OK;
}

static enum advise_status run_sweep(void *context, const struct scenario_sweep *sweep,
                                    int (*finished)(void *context, const struct survey *survey),
                                    void *finished_context)
{
    struct cli_advisor *c = context;
    struct cli_sweeper sweeper;

    c->code = cli_complain_sweep(sweep, sweep->n_errors > 0 ? SCENARIO_INVALID : SCENARIO_OK);
    cli_sweeper_init(&sweeper, &c->shared, sweep);
    sweeper.finished = finished;
    sweeper.finished_context = finished_context;
    if (c->code == CLI_DONE && !cli_sweeper_run(&sweeper)) {
        c->code = cli_sweeper_fail(&sweeper);
    } else if (sweeper.outcome.states[RESULTS_PLAN_CRASHED] > 0) {
        c->code = CLI_OUTSIDE; // each was reported
    }
    c->shared.made += sweeper.outcome.ran;
    c->shared.drained = c->shared.drained || sweeper.outcome.drained;
    campaign_sweep_outcome_release(&sweeper.outcome);
    if (c->code != CLI_DONE) {
        return ADVISE_ABORTED;
    }
    return c->shared.drained ? ADVISE_INTERRUPTED : ADVISE_OK;
}

struct advise_input cli_advisor_input(struct cli_advisor *advisor)
{
    const struct cli_job *job = &advisor->shared.overrides.job;
    bool tunes = cli_arguments_value(advisor->shared.arguments, "no-tune") == NULL;

    return (struct advise_input){
        .path = job->path,
        .overrides = &advisor->shared.overrides.scenario,
        .config = job->config,
        .config_path = job->config_path,
        .today = cli_today(advisor->today),
        .seeds = advisor->shared.runs,
        .failure = advisor->shared.overrides.failure,
        .deadline_ns = (int64_t)cli_arguments_number(advisor->shared.arguments, "deadline", 0),
        .tunes = tunes,
        .version = RECOUP_VERSION,
        .execute = execute,
        .sweep = run_sweep,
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
