// SPDX-License-Identifier: GPL-3.0-or-later
//
// Divides the advised options into steps: without job recovery, with it, and tuned. Each step is
// measured as it is printed, together with those before it.
#include "advice/rows.h"
#include "hazards/keys.h"

#define NONE SCENARIO_FAILURE_NONE
#define CRASH SCENARIO_FAILURE_KILLED
#define CLEAR_SHARE 0.01 // of the runs

enum group { WITHOUT_RECOVERY, WITH_RECOVERY, TUNED };

static enum group group_of(const struct advice *advice, uint32_t index)
{
    const struct hazard *hazard = advice->plan.findings[index].hazard;

    if (hazard == hazard_find("TUNING") && advice_has_tuning(advice)) {
        return TUNED;
    }
    // Flink rejects a renew-deadline above the lease, and the timeouts come with the first step.
    if (hazard == hazard_find("K8S-RACE") &&
        hazard_plan_option(&advice->plan, KEY_RENEW_DEADLINE) != NULL) {
        return WITHOUT_RECOVERY;
    }
    return hazard_report_find(&advice->rows[ADVICE_NO_RECOVERY].plan, hazard) != NULL
               ? WITHOUT_RECOVERY
               : WITH_RECOVERY;
}

static bool has_options(const struct advice *advice, enum group first, enum group last)
{
    for (uint32_t i = 0; i < advice->plan.n_findings; i++) {
        if (group_of(advice, i) >= first && group_of(advice, i) <= last &&
            hazard_plan_keeps(&advice->plan, &advice->plan.findings[i].fix)) {
            return true;
        }
    }
    return false;
}

// An option that several fixes set is printed only with the last of them.
static struct hazard_report copy_up_to(const struct advice *advice, enum group last)
{
    struct hazard_report part = {0};

    for (uint32_t i = 0; i < advice->plan.n_findings; i++) {
        const struct hazard_fix *fix = &advice->plan.findings[i].fix;
        struct hazard_finding finding = advice->plan.findings[i];

        finding.fix.n_options = 0;
        for (uint32_t k = 0; k < fix->n_options; k++) {
            if (!hazard_plan_sets_again(&advice->plan, &fix->options[k])) {
                finding.fix.options[finding.fix.n_options++] = fix->options[k];
            }
        }
        if (group_of(advice, i) <= last) {
            hazard_report_add(&part, &finding);
        }
    }
    return part;
}

// The options can depend on later ones, which is no error of the user's.
static bool can_start(struct advice *advice, const struct hazard_report *part)
{
    struct advise_job *job = &advice->job;
    struct hazard_context context = job->context;
    struct scenario scenario;
    bool starts = advise_job_load(job, &(struct advise_variant){.plan = part}, NONE, &scenario) &&
                  scenario.config.rejection == MODEL_ROOT_UNKNOWN;

    scenario_release(&scenario);
    if (job->status == ADVISE_INVALID) {
        scenario_release(&job->rejected);
        job->status = ADVISE_OK;
    }
    context.applied = part;
    for (uint32_t i = 0; starts && i < advice->plan.n_findings; i++) {
        const struct hazard *hazard = advice->plan.findings[i].hazard;

        starts = !hazard->prevents_start || !hazard_applies(&context, hazard);
    }
    return starts;
}

// --- what a step gains ---------------------------------------------------------------------------

// A crash is the failure that job recovery is for, so no other type replaces its costs.
static void keep_gain(struct advice_step *step, struct advice_gain gain)
{
    struct advice_gain *best = &step->gains[gain.measure];
    const bool has_crash = best->measure == gain.measure && gain.measure <= ADVICE_GAIN_LOST_WORK &&
                           best->failure == CRASH;

    if (!has_crash && gain.without - gain.with > best->without - best->with) {
        *best = gain;
    }
}

static void weigh_type(struct advice *advice, const struct advice_row *before,
                       enum scenario_failure_type type, struct advice_step *step)
{
    const struct advice_row *after = &step->row;
    const struct choice_cell *a = &before->counts[type];
    const struct choice_cell *b = &after->counts[type];
    const struct stats_comparison change =
        advise_compare(&advice->job, before->cells.of[type], after->cells.of[type]);
    const struct advice_gain gains[] = {
        {NULL, ADVICE_GAIN_DELAY, type, after->delay_ns[type], before->delay_ns[type]},
        {NULL, ADVICE_GAIN_LOST_WORK, type, after->lost_ns[type], before->lost_ns[type]},
        {NULL, ADVICE_GAIN_WRONG_OUTPUT, type, choice_share(b, b->silent),
         choice_share(a, a->silent)},
        {NULL, ADVICE_GAIN_FAILED, type, choice_share(b, b->failed), choice_share(a, a->failed)}};
    const bool are_clear[] = {change.costs[RUN_COST_EFFECTIVE_DELAY].clear,
                              change.costs[RUN_COST_LOST_WORK].clear, change.wrong.share.clear,
                              change.bad.share.clear || b->failed == 0};

    for (size_t i = 0; i < sizeof(gains) / sizeof(gains[0]); i++) {
        const double least = gains[i].measure <= ADVICE_GAIN_LOST_WORK ? NS_PER_S : CLEAR_SHARE;

        if (are_clear[i] && gains[i].without - gains[i].with > least) {
            keep_gain(step, gains[i]);
        }
    }
}

static struct advice_gain find_setback(struct advice *advice, const struct advice_row *row)
{
    const struct advice_row *written = &advice->rows[ADVICE_AS_WRITTEN];
    const struct stats_comparison change =
        advise_compare(&advice->job, written->cells.of[CRASH], row->cells.of[CRASH]);
    const struct stats_difference *lost = &change.costs[RUN_COST_LOST_WORK];
    const struct stats_difference *delay = &change.costs[RUN_COST_EFFECTIVE_DELAY];

    if (lost->clear && lost->mean > NS_PER_S) {
        return (struct advice_gain){NULL, ADVICE_GAIN_LOST_WORK, CRASH, row->lost_ns[CRASH],
                                    written->lost_ns[CRASH]};
    }
    if (delay->clear && delay->mean > NS_PER_S) {
        return (struct advice_gain){NULL, ADVICE_GAIN_DELAY, CRASH, row->delay_ns[CRASH],
                                    written->delay_ns[CRASH]};
    }
    return (struct advice_gain){0};
}

// Measures a plan as the step with this index. Returns whether it gains anything.
static bool measure_step(struct advice *advice, const struct hazard_report *plan, uint32_t index)
{
    const struct advice_row *before =
        index > 0 ? &advice->steps[index - 1].row : &advice->rows[ADVICE_AS_WRITTEN];
    struct advice_step *step = &advice->steps[index];

    *step = (struct advice_step){0};
    advice_fill_row(advice, (struct advise_variant){.plan = plan}, &step->row);
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (advice_has_type(advice, type)) {
            weigh_type(advice, before, type, step);
        }
    }
    const struct stats_difference bytes =
        advise_compare(&advice->job, before->cells.of[NONE], step->row.cells.of[NONE])
            .costs[RUN_COST_BYTES];
    bool has_gain = bytes.clear && bytes.mean < 0;

    step->setback = find_setback(advice, &step->row);
    step->bytes_without = has_gain ? bytes.baseline_mean : 0;
    step->bytes_with = has_gain ? bytes.baseline_mean + bytes.mean : 0;
    for (enum advice_gain_measure m = ADVICE_GAIN_DELAY; m <= ADVICE_GAIN_FAILED; m++) {
        has_gain |= step->gains[m].measure == m;
    }
    return has_gain;
}

// --- the division --------------------------------------------------------------------------------

static bool can_stop_after(struct advice *advice, enum group last, uint32_t index)
{
    struct hazard_report part = copy_up_to(advice, last);
    const bool can_stop = can_start(advice, &part) && measure_step(advice, &part, index) &&
                          advice_is_harmless(advice, &part);

    hazard_report_release(&part);
    return can_stop;
}

void advice_find_steps(struct advice *advice)
{
    enum group firsts[ADVICE_STEPS_MAX] = {WITHOUT_RECOVERY};
    uint32_t last = 0;

    if (advice->job.status != ADVISE_OK || advice->plan.n_findings == 0) {
        return;
    }
    for (enum group group = WITHOUT_RECOVERY; group < TUNED; group++) {
        if (advice->job.status == ADVISE_OK && has_options(advice, group, group) &&
            has_options(advice, group + 1, TUNED) && can_stop_after(advice, group, last)) {
            firsts[++last] = group + 1;
        }
    }
    while (!measure_step(advice, &advice->plan, last) && last > 0) {
        last--;
    }
    if (advice->job.status != ADVISE_OK) {
        return;
    }
    advice->n_steps = last + 1;
    advice->steps[last].only_tunes = !has_options(advice, firsts[last], WITH_RECOVERY);
    for (uint32_t i = 0; i < advice->plan.n_findings; i++) {
        uint32_t step = last;

        while (group_of(advice, i) < firsts[step]) {
            step--;
        }
        advice->plan.findings[i].step = advice->changes.findings[i].step = step;
    }
}
