// SPDX-License-Identifier: GPL-3.0-or-later
//
// The steps of `recoup advise`, in order.
#include <string.h>

#include "advice/advice.h"
#include "advice/verdict.h"

// Nothing shows what a fix does to the rows of a sink that can duplicate them.
static void choose_without_job(struct advice *advice)
{
    struct proposal_choice choice = advice->proposal.choice;

    choice.has_fixes = !advice_lacks_output_test(advice);
    proposal_build_plan(&advice->proposal, &choice, &advice->plan);
}

enum advise_status advice_find_plan(struct advice *advice, const struct advise_input *input)
{
    struct advise_job *job = &advice->job;

    memset(advice, 0, sizeof(*advice));
    advice->proposal.job = job;
    if (advise_job_open(job, input) != ADVISE_OK || advise_job_settle_failure(job) != ADVISE_OK) {
        return job->status;
    }
    proposal_make(&advice->proposal, NULL);
    if (input->path == NULL) {
        choose_without_job(advice);
        advice_review_plan(advice);
        return job->status;
    }
    advice_tune(advice);
    advice_conclude(advice);
    return job->status;
}

void advice_conclude(struct advice *advice)
{
    advice_complete_proposal(advice);
    advice_decide(advice);
    advice_review_plan(advice);
    if (advice->job.status != ADVISE_OK || advice->job.input.is_in_fleet) {
        return;
    }
    advice_find_steps(advice);
    if (advice_can_be_checked(advice)) {
        advice_judge(advice, true, &advice->judgement);
        advice->is_judged = advice->job.status == ADVISE_OK;
    }
    advice_find_alternatives(advice);
}

void advice_find_details(struct advice *advice)
{
    const struct advise_input *input = &advice->job.input;

    if (input->wants_details) {
        advice_review_runs(advice);
    }
    if (input->wants_gains) {
        advice_measure_gains(&advice->job, &advice->plan, &advice->gains);
    }
}

void advice_find_costs(struct advice *advice)
{
    for (enum advice_row_id id = 0; id < ADVICE_ROWS; id++) {
        if (id == advice->chosen || advice_offers_row(advice, id)) {
            advice->rows[id].month = advice_estimate_month(
                advice, &(struct advise_variant){.plan = &advice->rows[id].plan,
                                                 .compacts = id == ADVICE_COMPACTED});
        }
    }
    advice_find_remedies(advice);
}

enum advise_status advice_find(struct advice *advice, const struct advise_input *input)
{
    if (advice_find_plan(advice, input) == ADVISE_OK && input->path != NULL) {
        advice_find_costs(advice);
        advice_find_details(advice);
    }
    return advice->job.status;
}
