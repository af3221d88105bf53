// SPDX-License-Identifier: GPL-3.0-or-later
//
// The gain of each fix, the alternatives to the advice, and its method. All but the best
// alternatives need --verbose.
#include <inttypes.h>

#include "advice/text/month.h"
#include "advice/text/text.h"
#include "advice/text/words.h"
#include "hazards/print.h"

#define FURTHER_MAX 3u
#define FURTHER_SAVING 0.1 // the least that is worth a line, as a share of a cost

// --- the gain of each fix ------------------------------------------------------------------------

static const struct {
    const char *name, *subject;
} measures[] = {[ADVICE_GAIN_NOT_SIMULATED] = {"not-simulated", NULL},
                [ADVICE_GAIN_NONE] = {"none", NULL},
                [ADVICE_GAIN_DELAY] = {"delay", "the delay rises"},
                [ADVICE_GAIN_LOST_WORK] = {"lost-work", "lost work rises"},
                [ADVICE_GAIN_WRONG_OUTPUT] = {"wrong-output", "runs with wrong output rise"},
                [ADVICE_GAIN_FAILED] = {"failed", "failed runs rise"}};

static struct advice_words word_gain(const struct advice *advice, const struct advice_gain *gain,
                                     double value)
{
    if (gain->measure >= ADVICE_GAIN_WRONG_OUTPUT) {
        return advice_percent(value);
    }
    return advice_amount(gain->measure == ADVICE_GAIN_DELAY ? advice_delay_unit(advice)
                                                            : advice_work_unit(advice),
                         value);
}

void advice_describe_fix_gain(const struct advice *advice, const struct hazard *hazard,
                              struct util_text *text)
{
    for (const struct advice_gain *gain = advice->gains.list;
         gain < advice->gains.list + advice->gains.count; gain++) {
        if (gain->hazard != hazard) {
            continue;
        }
        util_text_begin_sentence(text);
        if (gain->measure > ADVICE_GAIN_NONE) {
            util_text_format(text, "Without it, %s from %s to %s %s.",
                             measures[gain->measure].subject,
                             word_gain(advice, gain, gain->with).text,
                             word_gain(advice, gain, gain->without).text,
                             scenario_failure_occasion(gain->failure).text);
        } else if (gain->measure == ADVICE_GAIN_NONE) {
            util_text_format(text, "%" PRIu32 " runs of each failure type show no gain.",
                             advice->gains.runs);
        } else {
            util_text_add(text, "Its gain is not simulated.");
        }
    }
}

void advice_add_gains(const struct advice *advice, struct document *document)
{
    for (uint32_t i = 0; i < advice->gains.count; i++) {
        const struct hazard *hazard = advice->gains.list[i].hazard;
        struct util_text text = {0};

        advice_describe_fix_gain(advice, hazard, &text);
        util_text_format(&text, " (%s)", hazard->name);
        document_add(document, DOCUMENT_NOTE, DOCUMENT_VERBOSE, "Gain", &text);
    }
}

void advice_gains_json(const struct advice *advice, struct util_json *json)
{
    util_json_put_array(json, "gains");
    for (uint32_t i = 0; i < advice->gains.count; i++) {
        const struct advice_gain *gain = &advice->gains.list[i];
        const bool is_share = gain->measure >= ADVICE_GAIN_WRONG_OUTPUT;

        util_json_object(json);
        util_json_put_string(json, "rule", gain->hazard->name);
        util_json_put_string(json, "measure", measures[gain->measure].name);
        if (gain->measure > ADVICE_GAIN_NONE) {
            util_json_put_string(json, "death", scenario_failure_info(gain->failure)->name);
            util_json_put_rounded(json, is_share ? "with_ppm" : "with_ns",
                                  (is_share ? 1e6 : 1) * gain->with);
            util_json_put_rounded(json, is_share ? "without_ppm" : "without_ns",
                                  (is_share ? 1e6 : 1) * gain->without);
        }
        util_json_end_object(json);
    }
    util_json_end_array(json);
}

// --- the alternatives and the method -------------------------------------------------------------

// Returns the share of a cost that an alternative clearly saves, or 0.
static double saving_of(const struct advice_alternative *alternative, enum run_cost cost)
{
    const struct rating_change *change =
        &alternative->rating.of[cost == RUN_COST_LOST_WORK ? RATING_LOST_WORK : RATING_DELAY];

    return change->state == CLAIM_BETTER && change->before > 0 ? 1 - change->after / change->before
                                                               : 0;
}

static enum run_cost cost_of(const struct advice_alternative *alternative)
{
    return saving_of(alternative, RUN_COST_LOST_WORK) >= FURTHER_SAVING ? RUN_COST_LOST_WORK
                                                                        : RUN_COST_EFFECTIVE_DELAY;
}

static void describe_saving(const struct advice *advice, const struct advice_alternative *one,
                            struct util_text *text)
{
    const enum run_cost cost = cost_of(one);
    const struct util_unit unit =
        cost == RUN_COST_LOST_WORK ? advice_work_unit(advice) : advice_delay_unit(advice);

    util_text_format(text, "%s%s", text->size > 0 ? "\n" : "", one->title);
    if (one->instead_of != NULL) {
        util_text_format(text, " instead of the %s fix", one->instead_of->name);
    }
    util_text_add(text, one->fix.n_options > 0 ? ", with " : "");
    hazard_print_options(&one->fix, text);
    util_text_format(text, ". %s %s %s, instead of %s.",
                     cost == RUN_COST_LOST_WORK ? "The job then loses" : "The delay is then",
                     advice_amount(unit, one->summary.costs[cost].mean).text,
                     scenario_failure_occasion(one->failure).text,
                     advice_number(one->before.costs[cost].mean / unit.size).text);
}

// The second remedy for a lost node includes the first, so it must gain more. A short heartbeat
// gives up the tolerance of pauses, which `check` would report.
static bool is_further_gain(const struct advice *advice, const struct advice_alternative *one)
{
    const enum run_cost cost = cost_of(one);

    if (one > advice->alternatives && one->failure == SCENARIO_FAILURE_WORKER_NODE_LOST &&
        one[-1].failure == one->failure) {
        return one->summary.costs[cost].mean <
               (1 - FURTHER_SAVING) * one[-1].summary.costs[cost].mean;
    }
    return one->instead_of != hazard_find("K8S-RACE");
}

// Before a decision, they would be gains over options that the owner may not take.
void advice_add_further_gains(const struct advice *advice, struct document *document)
{
    bool is_shown[ADVICE_ALTERNATIVES_MAX] = {false};
    struct util_text text = {0};

    for (uint32_t n = 0; n < FURTHER_MAX && !advice_asks_to_decide(advice); n++) {
        double largest = FURTHER_SAVING;
        uint32_t best = UINT32_MAX;

        for (uint32_t i = 0; i < advice->n_alternatives; i++) {
            const struct advice_alternative *one = &advice->alternatives[i];

            if (!is_shown[i] && is_further_gain(advice, one) &&
                saving_of(one, cost_of(one)) >= largest) {
                largest = saving_of(one, cost_of(one));
                best = i;
            }
        }
        if (best != UINT32_MAX) {
            is_shown[best] = true;
            describe_saving(advice, &advice->alternatives[best], &text);
        }
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, "Further", &text);
}

static void describe_usual_bytes(const struct stats_difference *bytes, struct util_text *text)
{
    char size[UTIL_UNITS_SIZE];
    if (bytes->clear) {
        util_text_format(text, " A run without a failure logs %s",
                         util_size(size, (uint64_t)llround(bytes->baseline_mean + bytes->mean)));
        util_text_format(text, " instead of %s.",
                         util_size(size, (uint64_t)llround(bytes->baseline_mean)));
    }
}

static void describe_alternative(const struct advice_alternative *alternative,
                                 const struct util_style *style, struct util_text *text)
{
    static const enum run_cost costs[] = {RUN_COST_EFFECTIVE_DELAY, RUN_COST_LOST_WORK};
    const struct run_summary *before = &alternative->before;
    const struct run_summary *after = &alternative->summary;
    util_text_add(text, alternative->title);
    if (alternative->instead_of != NULL) {
        util_text_format(text, " instead of the %s fix", alternative->instead_of->name);
    }
    util_text_add(text, alternative->fix.n_options > 0 ? ", with " : "");
    hazard_print_options(&alternative->fix, text);
    util_text_format(text, ". %s %s: ", alternative->fix.cost,
                     scenario_failure_info(alternative->failure)->label);
    run_outcomes_describe(&after->outcomes, text);
    if (before->outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT] > 0 &&
        after->outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT] == 0) {
        util_text_add(text, " and none produced wrong output");
    }
    for (size_t i = 0; i < sizeof(costs) / sizeof(costs[0]); i++) {
        if (rating_is_clear(&alternative->rating,
                            costs[i] == RUN_COST_LOST_WORK ? RATING_LOST_WORK : RATING_DELAY)) {
            util_text_format(text, ", %s %s instead of %s", run_cost_label(costs[i]),
                             run_mean(style, costs[i], &after->costs[costs[i]]).text,
                             run_mean(style, costs[i], &before->costs[costs[i]]).text);
        }
    }
    util_text_char(text, '.');
    describe_usual_bytes(&alternative->usual.costs[RUN_COST_BYTES], text);
}

static void describe_month(const struct advice *advice, struct util_text *text)
{
    char value[UTIL_UNITS_SIZE];
    util_text_format(text, "The job runs %.2g%% of the time, so it meets %s failures per month.",
                     100 * (double)advice->duration_ns / (double)advice_period_ns(advice),
                     advice_expected_count(value, advice->rows[ADVICE_AS_WRITTEN].month.failures));
    advice_monthly_describe_limits(&advice->job.input, &advice->rows[ADVICE_AS_WRITTEN].month,
                                   text);
    util_text_char(text, ' ');
}

static void add_method(const struct advice *advice, struct document *document)
{
    const struct model_config *config = &advice->job.scenario.config;
    struct util_text text = {0};
    bool replaces_faults = false;
    if (advice->rows[ADVICE_AS_WRITTEN].month.runs > 0) {
        describe_month(advice, &text);
    }
    for (uint32_t i = 0; i < config->n_faults; i++) {
        replaces_faults = replaces_faults || scenario_failure_replaces(&config->faults[i]);
    }
    util_text_format(&text,
                     "Costs are means. Failed runs include "
                     "hung ones. Delay includes the time to rerun a failed job. Each failure "
                     "occurs at a random time%s. A node loss or drain hits the JobManager %s.",
                     replaces_faults ? ", and replaces the scenario's JobManager faults" : "",
                     scenario_node_workers(config) > 1    ? "and the TaskManagers of its node"
                     : scenario_node_workers(config) == 1 ? "and one TaskManager"
                                                          : "but no TaskManager");
    if (advice->job.input.failure.pause_ns == 0) {
        util_text_add(&text, " Timeouts are shortened only with --longest-pause.");
    }
    util_text_add(&text, " To search for combinations of failures, run recoup fuzz.");
    document_add(document, DOCUMENT_NOTE, DOCUMENT_VERBOSE, "Method", &text);
}

void advice_add_details(const struct advice *advice, const struct util_style *style,
                        struct document *document)
{
    for (uint32_t i = 0; i < advice->n_alternatives; i++) {
        struct util_text text = {0};

        describe_alternative(&advice->alternatives[i], style, &text);
        document_add(document, DOCUMENT_NOTE, DOCUMENT_VERBOSE, "Option", &text);
    }
    add_method(advice, document);
}
