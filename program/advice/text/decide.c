// SPDX-License-Identifier: GPL-3.0-or-later
//
// The decision that only the job's owner can make: what further fixes would gain, which duplicates
// they would add, and what to type.
#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "advice/text/text.h"
#include "advice/text/words.h"
#include "hazards/check.h"

#define SAME_SHARE 0.01 // of the runs

bool advice_opens_with_decision(const struct advice *advice)
{
    return advice_asks_to_decide(advice) && advice->plan.n_findings == 0;
}

// What accepting duplicates adds to a share of the runs under one type.
static double rise_of(const struct advice *advice, enum scenario_failure_type type,
                      enum advice_count count)
{
    return advice_share(advice, advice->with_duplicates, type, count) -
           advice_share(advice, advice->chosen, type, count);
}

bool advice_trades_failures(const struct advice *advice)
{
    const struct choice_cell *chosen = advice->rows[advice->chosen].counts;
    const struct choice_cell *other = advice->rows[advice->with_duplicates].counts;

    return choice_mean(chosen, SCENARIO_FAILURE_COUNT).failed >
           choice_mean(other, SCENARIO_FAILURE_COUNT).failed + SAME_SHARE;
}

// --- the further fixes ---------------------------------------------------------------------------

static bool adds_fix(const struct advice *advice, const struct hazard *rule)
{
    return hazard_report_find(&advice->rows[advice->with_duplicates].plan, rule) != NULL &&
           hazard_report_find(&advice->plan, rule) == NULL;
}

// The fixes that have no name of their own. Those that another fix brings in go with that one.
static uint32_t count_other_fixes(const struct advice *advice, const struct hazard **last)
{
    const struct hazard_report *findings = &advice->proposal.findings;
    uint32_t n = 0;

    for (uint32_t i = 0; i < findings->n_findings; i++) {
        const struct hazard *rule = findings->findings[i].hazard;

        if (adds_fix(advice, rule) &&
            hazard_report_find(findings, rule) == &findings->findings[i] &&
            rule != hazard_find("NO-HA") && rule != hazard_find("NO-RESTART") &&
            !rule->enables_recovery) {
            *last = rule;
            n++;
        }
    }
    return n;
}

void advice_name_further_fixes(const struct advice *advice, struct util_text *text)
{
    const bool adds_recovery =
        advice_recovers_with(advice, &advice->rows[advice->with_duplicates].plan) &&
        !advice_recovers_with(advice, &advice->plan);
    const struct hazard *other = NULL;
    const uint32_t n_others = adds_recovery ? 0 : count_other_fixes(advice, &other);
    const char *names[5];
    struct util_text others = {0};
    uint32_t n = 0;

    if (adds_fix(advice, hazard_find("NO-HA"))) {
        names[n++] = "high availability";
    }
    if (adds_fix(advice, hazard_find("NO-RESTART"))) {
        const struct hazard_context context = advice_context_with_plan(advice);

        names[n++] = hazard_has_restart_strategy(&(struct hazard_check){.context = &context})
                         ? "more restarts"
                         : "restarts";
    }
    if (adds_recovery) {
        names[n++] = "job recovery";
    } else if (adds_fix(advice, hazard_find("STOP"))) {
        names[n++] = "-Xrs";
    }
    if (n_others == 1) {
        util_text_format(&others, "the %s fix", other->name);
    } else if (n_others > 1) {
        util_text_format(&others, "%" PRIu32 " more fixes", n_others);
    } else if (n == 0) {
        util_text_add(&others, "other options");
    }
    if (others.size > 0) {
        names[n++] = util_text_string(&others);
    }
    for (uint32_t i = 0; i < n; i++) {
        util_text_format(text, "%s%s", i == 0 ? "" : i + 1 < n ? ", " : " and ", names[i]);
    }
    util_text_release(&others);
}

// --- the question --------------------------------------------------------------------------------

// Of equal gains, the one with the most duplicates shows the trade best.
static enum scenario_failure_type find_stake(const struct advice *advice)
{
    const double *chosen_ns = advice->rows[advice->chosen].lost_ns;
    const double *other_ns = advice->rows[advice->with_duplicates].lost_ns;
    const bool trades_failures = advice_trades_failures(advice);
    enum scenario_failure_type best = SCENARIO_FAILURE_KILLED;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const double more =
            trades_failures
                ? rise_of(advice, best, ADVICE_FAILED) - rise_of(advice, type, ADVICE_FAILED)
                : (chosen_ns[type] - other_ns[type] - chosen_ns[best] + other_ns[best]) /
                      fmax(1, chosen_ns[best]);
        const bool has_more_duplicates = rise_of(advice, type, ADVICE_SILENT) >
                                         rise_of(advice, best, ADVICE_SILENT) + SAME_SHARE;

        if (advice_has_type(advice, type) &&
            (more > SAME_SHARE || (more >= -SAME_SHARE && has_more_duplicates))) {
            best = type;
        }
    }
    return best;
}

bool advice_shows_gain(const struct advice *advice)
{
    const enum scenario_failure_type type = find_stake(advice);
    const struct util_unit unit = advice_work_unit(advice);
    const double chosen_ns = advice->rows[advice->chosen].lost_ns[type];
    const double other_ns = advice->rows[advice->with_duplicates].lost_ns[type];

    return advice_trades_failures(advice) ||
           (other_ns < chosen_ns &&
            strcmp(advice_amount(unit, other_ns).text, advice_amount(unit, chosen_ns).text) != 0);
}

void advice_describe_stake(const struct advice *advice, struct util_text *text)
{
    const enum scenario_failure_type type = find_stake(advice);
    const bool is_new = advice->effects[type].rating.of[RATING_FAILED].state == CLAIM_WORSE;
    const char *still = advice->plan.n_findings == 0 ? "" : is_new ? "then " : "still ";
    const struct scenario_failure_occasion occasion = scenario_failure_occasion(type);
    const double share = advice_share(advice, advice->chosen, type, ADVICE_FAILED);
    const bool is_fleet = advice->job.fleet.simulate != NULL;

    if (!advice_trades_failures(advice)) {
        util_text_format(
            text, "a run %sloses %s of work %s", still,
            advice_amount(advice_work_unit(advice), advice->rows[advice->chosen].lost_ns[type])
                .text,
            occasion.text);
    } else if (share < 1 || type == SCENARIO_FAILURE_SCENARIO) {
        util_text_format(text, "%s of the runs %sfail %s", advice_percent(share).text, still,
                         occasion.text);
    } else {
        util_text_format(text, "%s %sfails %s", scenario_failure_info(type)->phrase, still,
                         is_fleet ? "these jobs" : "this job");
    }
}

static void describe_gain(const struct advice *advice, enum scenario_failure_type type,
                          struct util_text *text)
{
    const enum advice_row_id id = advice->with_duplicates;
    const double share = advice_share(advice, id, type, ADVICE_FAILED);

    if (!advice_trades_failures(advice)) {
        util_text_format(
            text, "it would lose %s",
            advice_amount(advice_work_unit(advice), advice->rows[id].lost_ns[type]).text);
    } else if (share > 0) {
        util_text_format(text, "%s of those runs would fail", advice_percent(share).text);
    } else {
        util_text_add(text, "none of those runs would fail");
    }
}

static void describe_price(const struct advice *advice, enum scenario_failure_type stake,
                           struct util_text *text)
{
    const enum advice_row_id id = advice->with_duplicates;
    enum scenario_failure_type worst = stake;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (advice_has_type(advice, type) &&
            rise_of(advice, type, ADVICE_SILENT) > rise_of(advice, worst, ADVICE_SILENT)) {
            worst = type;
        }
    }
    const double before = advice_share(advice, advice->chosen, worst, ADVICE_SILENT);

    if (rise_of(advice, worst, ADVICE_SILENT) > 0) {
        util_text_format(text, "%s%s%s would finish with %s",
                         worst != stake ? scenario_failure_occasion(worst).text : "",
                         worst != stake ? ", " : "",
                         advice_percent(advice_share(advice, id, worst, ADVICE_SILENT)).text,
                         advice_name_output(advice));
        if (before > 0) {
            util_text_format(text, " instead of %s", advice_percent(before).text);
        }
    } else if (hazard_has_unknown_sink(&advice->job.context)) {
        util_text_add(text,
                      "a retry may write rows twice, which Recoup cannot simulate for this sink");
        return;
    } else {
        util_text_add(text, "a run could finish with duplicate rows");
    }
    if (advice_has_rare_output(advice, id)) {
        util_text_add(text, ", ");
        advice_describe_window(advice, id, text);
    }
}

static void describe_question(const struct advice *advice, struct util_text *text)
{
    const enum scenario_failure_type stake = find_stake(advice);

    util_text_add(text, "Your decision: ");
    advice_describe_stake(advice, text);
    util_text_add(text, ". With ");
    advice_name_further_fixes(advice, text);
    util_text_add(text, ", ");
    describe_gain(advice, stake, text);
    util_text_add(text, ", but ");
    describe_price(advice, stake, text);
    util_text_add(text, ". Nothing would alert you to those rows (SINK-TWICE).");
}

// --- the answers ---------------------------------------------------------------------------------

// A value in the job's files overrides the operator's, and the plan corrects that value.
static bool may_be_resubmitted(const struct advice *advice)
{
    const struct hazard_context *context = &advice->job.context;

    return context->config->jobmanager.kind == CONFIG_WORKLOAD_OPERATOR &&
           advice_trades_failures(advice) &&
           !hazard_lookup(context, CONFIG_MASTER, SCENARIO_RESTART_FAILED_KEY).is_set;
}

static void describe_declining(const struct advice *advice, struct util_text *text)
{
    util_text_format(text, "If duplicates do harm, %s%s.",
                     advice->plan.n_findings > 0 ? "set only the options above"
                                                 : "keep the current options",
                     advice_trades_failures(advice) ? ", and let the job fail" : "");
    if (advice_find_types(advice, advice->chosen, ADVICE_SILENT, 0) != 0) {
        util_text_add(text, " Some duplicates then remain, so also change the sink, or check "
                            "its output after each failure.");
    }
    // The note on the damage says this if some run has left rows.
    if (advice_trades_failures(advice) &&
        advice_find_types(advice, advice->chosen, ADVICE_LEFT_ROWS, 0) == 0) {
        util_text_add(text,
                      " A rerun repeats the rows that a failed job has left, unless you remove "
                      "them first.");
    }
    if (may_be_resubmitted(advice)) {
        util_text_add(text,
                      " The operator's own configuration must not set " SCENARIO_RESTART_FAILED_KEY
                      ", which starts such a rerun.");
    }
}

void advice_add_question(const struct advice *advice, enum document_kind kind,
                         struct document *document)
{
    struct util_text text = {0};

    describe_question(advice, &text);
    document_add(document, kind, DOCUMENT_ALWAYS, NULL, &text);
    advice_add_decision_table(advice, document);
    advice_describe_remedy(advice, &text);
    if (hazard_has_unknown_sink(&advice->job.context) && text.size == 0) {
        util_text_add(&text,
                      "If the sink works like one in `recoup list connectors`, give its stage "
                      "that `sink`, and repeat this command.");
    }
    if (text.size > 0 && advice->prefers_compaction) {
        util_text_add(&text, " Its copying is not simulated. For its options, run:");
        advice_add_offer(advice, ADVICE_COMPACTED, NULL, &text, document);
    }
    document_add(document, DOCUMENT_TEXT, DOCUMENT_ALWAYS, NULL, &text);
    util_text_add(&text, "If duplicates do no harm, run:");
    advice_add_offer(advice, advice->with_duplicates, NULL, &text, document);
    advice_offer_fewer_duplicates(advice, document);
    describe_declining(advice, &text);
    document_add(document, DOCUMENT_TEXT, DOCUMENT_ALWAYS, NULL, &text);
}

void advice_add_decision(const struct advice *advice, struct document *document)
{
    if (advice_has_runs(advice) && advice_asks_to_decide(advice) &&
        !advice_opens_with_decision(advice)) {
        advice_add_question(advice, DOCUMENT_TEXT, document);
    }
}

void advice_decision_json(const struct advice *advice, struct util_json *json)
{
    struct util_text text = {0};

    util_json_key(json, "decide");
    if (!advice_has_runs(advice) || !advice_asks_to_decide(advice)) {
        util_json_null(json);
        return;
    }
    util_json_object(json);
    advice_describe_command(advice, advice->with_duplicates, &text);
    util_json_put_string(json, "accept_command", util_text_string(&text));
    util_text_clear(&text);
    advice_describe_comments(advice, &text);
    util_json_put_string(json, "keep_comments", util_text_string(&text));
    util_json_put_bool(json, "keep_needs_expect", advice_missing_outcomes(advice) != NULL);
    util_json_end_object(json);
    util_text_release(&text);
}
