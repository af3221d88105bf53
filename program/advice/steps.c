// SPDX-License-Identifier: GPL-3.0-or-later
//
// Divides the advised options into steps: without job recovery, with it, and tuned. Each step is
// measured as it is printed, together with those before it.
#include <inttypes.h>
#include <math.h>

#include "advice/rows.h"
#include "hazards/check.h"
#include "hazards/keys.h"

#define NONE SCENARIO_FAILURE_NONE
#define CRASH SCENARIO_FAILURE_KILLED
#define LARGE_RISE 1.5 // of a cost, as a factor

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

static struct advice_gain gain_of(const struct rating *rating, enum advice_gain_measure measure,
                                  enum scenario_failure_type type)
{
    const struct rating_change *change = &rating->of[advice_gain_rated_by(measure)];

    return (struct advice_gain){NULL, measure, type, change->after, change->before};
}

// A step shows wrong output whether or not the user accepts it.
static struct rating rate(const struct advice *advice, const struct advice_row *before,
                          const struct advice_row *after, enum scenario_failure_type type)
{
    return advise_rate(&advice->job, before->cells.of[type], after->cells.of[type],
                       (struct rating_terms){0});
}

static enum claim_state state_of(const struct rating *rating, enum advice_gain_measure measure)
{
    return rating->of[advice_gain_rated_by(measure)].state;
}

// The first wrong runs of a failure type are worth naming, however few they are.
static void weigh_type(const struct advice *advice, const struct advice_row *before,
                       enum scenario_failure_type type, struct advice_step *step)
{
    const struct rating rating = rate(advice, before, &step->row, type);
    const struct advice_gain output = gain_of(&rating, ADVICE_GAIN_WRONG_OUTPUT, type);
    const struct advice_gain *largest = &step->added_output;

    for (enum advice_gain_measure m = ADVICE_GAIN_DELAY; m <= ADVICE_GAIN_FAILED; m++) {
        if (state_of(&rating, m) == CLAIM_BETTER) {
            keep_gain(step, gain_of(&rating, m, type));
        }
    }
    if ((state_of(&rating, ADVICE_GAIN_WRONG_OUTPUT) == CLAIM_WORSE || !(output.without > 0)) &&
        output.with - output.without > largest->with - largest->without) {
        step->added_output = output;
    }
}

// Failed runs come before any cost, and costs count by the factor of their rise.
static bool is_larger_harm(const struct advice_gain *harm, const struct advice_gain *other)
{
    if (harm->measure == ADVICE_GAIN_FAILED || other->measure == ADVICE_GAIN_FAILED) {
        return harm->measure != other->measure
                   ? harm->measure == ADVICE_GAIN_FAILED
                   : harm->with - harm->without > other->with - other->without;
    }
    return other->measure < ADVICE_GAIN_DELAY ||
           harm->with / fmax(1, harm->without) > other->with / fmax(1, other->without);
}

// A job that no longer fails costs more than one that failed early, so only a rise that the whole
// advice takes back is the step's harm. Its wrong output has a sentence of its own.
static struct advice_gain find_setback(const struct advice *advice, const struct advice_row *row)
{
    struct advice_gain largest = {0};

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct rating written = rate(advice, &advice->rows[ADVICE_AS_WRITTEN], row, type);
        const struct rating whole = rate(advice, &advice->rows[advice->chosen], row, type);

        for (enum advice_gain_measure m = ADVICE_GAIN_DELAY; m <= ADVICE_GAIN_FAILED; m++) {
            const struct advice_gain harm = gain_of(&written, m, type);

            if (advice_has_type(advice, type) && m != ADVICE_GAIN_WRONG_OUTPUT &&
                state_of(&written, m) == CLAIM_WORSE && state_of(&whole, m) == CLAIM_WORSE &&
                is_larger_harm(&harm, &largest)) {
                largest = harm;
            }
        }
    }
    return largest;
}

static const struct advice_row *row_before(const struct advice *advice, uint32_t index)
{
    return index > 0 ? &advice->steps[index - 1].row : &advice->rows[ADVICE_AS_WRITTEN];
}

// Measures a plan as the step with this index. Returns whether it gains anything.
static bool measure_step(struct advice *advice, const struct hazard_report *plan, uint32_t index)
{
    const struct advice_row *before = row_before(advice, index);
    struct advice_step *step = &advice->steps[index];

    *step = (struct advice_step){0};
    advice_fill_row(advice, (struct advise_variant){.plan = plan}, &step->row);
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (advice_has_type(advice, type)) {
            weigh_type(advice, before, type, step);
        }
    }
    const struct rating_change bytes = rate(advice, before, &step->row, NONE).of[RATING_BYTES];
    bool has_gain = bytes.state == CLAIM_BETTER;

    step->setback = find_setback(advice, &step->row);
    step->bytes_without = has_gain ? bytes.before : 0;
    step->bytes_with = has_gain ? bytes.after : 0;
    for (enum advice_gain_measure m = ADVICE_GAIN_DELAY; m <= ADVICE_GAIN_FAILED; m++) {
        has_gain |= step->gains[m].measure == m;
    }
    return has_gain;
}

// --- the division --------------------------------------------------------------------------------

static bool harms_much(const struct rating *rating, enum advice_gain_measure measure)
{
    const struct rating_change *change = &rating->of[advice_gain_rated_by(measure)];

    return change->state == CLAIM_WORSE &&
           (measure >= ADVICE_GAIN_WRONG_OUTPUT || change->after > LARGE_RISE * change->before);
}

// Whether it is much worse than both the job as written and the whole advice.
static bool is_detour(const struct advice *advice, const struct advice_row *row)
{
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct rating written = rate(advice, &advice->rows[ADVICE_AS_WRITTEN], row, type);
        const struct rating whole = rate(advice, &advice->rows[advice->chosen], row, type);

        for (enum advice_gain_measure m = ADVICE_GAIN_DELAY; m <= ADVICE_GAIN_FAILED; m++) {
            if (advice_has_type(advice, type) && harms_much(&written, m) && harms_much(&whole, m)) {
                return true;
            }
        }
    }
    return false;
}

// Some of the options must pass the first test of the choice, like all of them.
static bool is_safe_stop(struct advice *advice, const struct hazard_report *part,
                         const struct advice_row *row)
{
    return row->slowdown <= STATS_SLOWDOWN_MAX && !is_detour(advice, row) &&
           !advice_adds_output(advice, part, &row->cells);
}

bool advice_is_harmless(struct advice *advice, const struct hazard_report *part)
{
    struct advice_row row = {0};

    advice_fill_row(advice, (struct advise_variant){.plan = part}, &row);
    return is_safe_stop(advice, part, &row);
}

static bool can_stop_after(struct advice *advice, enum group last, uint32_t index)
{
    struct hazard_report part = copy_up_to(advice, last);
    const bool can_stop = advice_can_start(advice, &part) && measure_step(advice, &part, index) &&
                          is_safe_stop(advice, &part, &advice->steps[index].row);

    hazard_report_release(&part);
    return can_stop;
}

// The fix of a step that lets the job go on, or else its first. Returns its index, or UINT32_MAX.
static uint32_t find_main_fix(const struct advice *advice, uint32_t step)
{
    const struct hazard_report *plan = &advice->plan;
    uint32_t found = UINT32_MAX;

    for (uint32_t i = 0; i < plan->n_findings; i++) {
        const struct hazard_finding *finding = &plan->findings[i];

        if (finding->step != step || !hazard_plan_keeps(plan, &finding->fix)) {
            continue;
        }
        if (finding->hazard == hazard_find("NO-RESTART")) {
            return i;
        }
        found = found == UINT32_MAX || finding->hazard->enables_recovery ? i : found;
    }
    return found;
}

// Whoever reads the configuration later must learn of this cost too. No comment omits a check.
static void note_added_output(struct advice *advice, uint32_t index)
{
    const struct advice_step *step = &advice->steps[index];
    const enum scenario_failure_type type = step->added_output.failure;
    const struct choice_cell *after = &step->row.counts[type];
    const uint32_t fix = find_main_fix(advice, index);

    if (step->added_output.measure != ADVICE_GAIN_WRONG_OUTPUT || fix == UINT32_MAX) {
        return;
    }
    hazard_cost(&advice->plan.findings[fix].fix,
                HAZARD_CHECK_LEAD "you can tolerate unnoticed wrong output in %" PRIu32
                                  " instead of %" PRIu32 " of %" PRIu32 " runs %s.",
                after->silent, row_before(advice, index)->counts[type].silent, after->runs,
                scenario_failure_occasion(type).text);
    advice->changes.findings[fix].fix = advice->plan.findings[fix].fix;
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
    for (uint32_t step = 0; step <= last; step++) {
        note_added_output(advice, step);
    }
}
