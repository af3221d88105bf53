// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup run SCENARIO --what-if`: the same seeds again with one setting changed at a time.
#include <stdlib.h>
#include <string.h>

#include "campaigns/what_if.h"
#include "cli/advisor.h"
#include "cli/output.h"
#include "util/allocate.h"

#define RUNS_DEFAULT 20u

struct what_if_command {
    struct cli_advisor advisor;
    struct scenario_overrides advised; // those of the command line, without --failure
    struct advice advice;
    struct campaign_what_if campaign;
    const struct results_record **records; // of all cases
    struct results_change *changes;
    struct results_what_if result;
    struct results_text command;
};

// The plan is that of `recoup advise`, whatever --failure and --runs are.
static int find_plan(struct what_if_command *c)
{
    struct cli_many *shared = &c->advisor.shared;
    struct advise_input input = cli_advisor_input(&c->advisor);

    c->advised = shared->overrides.scenario;
    c->advised.failure = NULL;
    input.overrides = &c->advised;
    input.failure.type = SCENARIO_FAILURE_KILLED;
    input.chooses_failure = true;
    input.seeds = CLI_ADVISOR_RUNS;
    if (advice_find_plan(&c->advice, &input) == ADVISE_INTERRUPTED) {
        cli_complain("no change was compared yet, so there is no result");
        return cli_worse(cli_signals_exit(&shared->signals), CLI_INCOMPLETE);
    }
    shared->made = 0;
    return cli_advisor_check(&c->advisor, &c->advice.job);
}

static int prepare(struct what_if_command *c)
{
    struct cli_many *shared = &c->advisor.shared;
    struct campaign_what_if_input input = {.path = shared->arguments->words[0],
                                           .overrides = &shared->overrides.scenario,
                                           .runs = shared->runs};
    struct scenario base = {0};
    int code = cli_many_load(shared, NULL, 0, &base);

    cli_signals_watch(&shared->signals);
    if (code == CLI_DONE && base.config.profile != RECOUP_PROFILE_HARDENED) {
        code = find_plan(c);
        input.plan = &c->advice.plan;
        input.context = &c->advice.job.context;
    }
    if (code != CLI_DONE) {
        scenario_release(&base);
        return code;
    }
    if (base.n_statistical_bounds > 0) {
        cli_complain("warning: --what-if does not test the bounds of `expect`; use --runs alone");
    }
    campaign_what_if_init(&c->campaign, &base, &input);
    c->campaign.many.invariants_on = !cli_arguments_is(shared->arguments, "invariants", "off");
    c->campaign.many.version = RECOUP_VERSION;
    return CLI_DONE;
}

static void collect(struct what_if_command *c)
{
    const struct campaign_many *many = &c->campaign.many;
    size_t n = (size_t)many->n_cases * many->n_seeds;

    c->records = util_calloc(n + 1, sizeof(*c->records));
    c->changes = util_calloc((size_t)c->campaign.n_changes + 1, sizeof(*c->changes));
    for (size_t i = 0; i < n; i++) {
        c->records[i] = many->runs[i].ended ? &many->runs[i].record : NULL;
    }
    for (uint32_t i = 0; i < c->campaign.n_changes; i++) {
        const struct campaign_change *change = &c->campaign.changes[i];

        c->changes[i] =
            (struct results_change){.what = change->what,
                                    .key = change->key,
                                    .to = change->to,
                                    .set = change->overrides.sets[0],
                                    .more_sets = change->overrides.sets + 1,
                                    .n_more_sets = change->overrides.n_sets - 1,
                                    .is_plan = change->is_plan,
                                    .scenario = &many->cases[change->one].scenario,
                                    .flagged = change->flagged,
                                    .owner = change->owner,
                                    .records = c->records + (size_t)change->one * many->n_seeds,
                                    .refused = change->refused};
    }
    cli_command_repeat(&c->command, c->advisor.shared.program, c->advisor.shared.arguments);
    c->result = (struct results_what_if){.scenario = &many->cases[0].scenario,
                                         .plan = &c->campaign.plan,
                                         .context = &c->campaign.context,
                                         .base = c->records,
                                         .seeds = many->seeds,
                                         .n_seeds = many->n_seeds,
                                         .changes = c->changes,
                                         .n_changes = c->campaign.n_changes,
                                         .made = many->ended,
                                         .asked = n,
                                         .version = RECOUP_VERSION,
                                         .command = results_text_string(&c->command)};
    results_what_if_judge(&c->result);
}

static int print(struct what_if_command *c)
{
    struct cli_screen screen;

    cli_screen_open(&screen, c->advisor.shared.arguments);
    if (screen.is_json) {
        results_what_if_json(&c->result, &screen.text);
    } else {
        results_what_if_report(&c->result, &screen.page.style, &screen.text);
    }
    return cli_screen_print(&screen);
}

static int run_all(struct what_if_command *c)
{
    int code = prepare(c);

    if (code == CLI_DONE) {
        code = cli_many_execute(&c->advisor.shared, &c->campaign.many, 0);
    }
    if (code != CLI_DONE) {
        return code;
    }
    // What the scenario expects is about the scenario as it is.
    for (uint32_t i = 0; i < c->campaign.many.n_cases; i++) {
        int found = cli_many_judge(&c->campaign.many, i, i == 0);

        code =
            cli_worse(code, i == 0 || found == CLI_BUG || found == CLI_OUTSIDE ? found : CLI_DONE);
    }
    collect(c);
    code = cli_worse(code, print(c));
    return cli_worse(code, cli_signals_exit(&c->advisor.shared.signals));
}

int cli_run_what_if(const struct cli_program *program, const struct cli_arguments *arguments)
{
    struct what_if_command *c = util_calloc(1, sizeof(*c));
    int code;

    code = cli_many_init(&c->advisor.shared, program, arguments, RUNS_DEFAULT);
    if (code == CLI_DONE) {
        code = run_all(c);
    }
    results_what_if_release(&c->result);
    campaign_what_if_release(&c->campaign);
    advice_release(&c->advice);
    cli_many_release(&c->advisor.shared);
    results_text_release(&c->command);
    free(c->records);
    free(c->changes);
    free(c);
    return code;
}
