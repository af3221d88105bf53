// SPDX-License-Identifier: GPL-3.0-or-later
//
// The first three sentences of the advice: what to do, what that gains, and the most important
// thing that remains. The other such things become notes below the table.
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "advice/text/text.h"
#include "advice/text/words.h"
#include "experiment/run/diagnosis.h"
#include "hazards/check.h"
#include "util/allocate.h"
#include "util/shown.h"

#define NONE SCENARIO_FAILURE_NONE
#define CRASH SCENARIO_FAILURE_KILLED

// --- what to do, and what that gains -------------------------------------------------------------

static void describe_action(const struct advice *advice, const char *subject,
                            struct util_text *text)
{
    const bool disables =
        advice_recovers_with(advice, NULL) && !advice_recovers_with(advice, &advice->plan);
    const bool tunes = advice_has_tuning(advice) && advice->plan.n_findings > 0;
    const uint32_t n_fixes = proposal_count_fixes(&advice->plan);

    if (n_fixes > 0) {
        util_text_format(text, "Apply %" PRIu32 " fix%s", n_fixes, n_fixes == 1 ? "" : "es");
    }
    if (disables) {
        util_text_add(text, n_fixes > 0 ? ", and disable job recovery" : "Disable job recovery");
    } else if (tunes) {
        util_text_format(text, "%s %s", n_fixes > 0 ? ", and set" : "Set", advice->tuned_values);
    }
    util_text_add(text, advice->plan.n_findings > 0 ? "" : "Keep the current options");
    if (advice->job.fleet.simulate != NULL) {
        util_text_add(text, " for ");
        util_shown(text, subject);
    }
    util_text_char(text, '.');
}

static void describe_durations(const struct advice *advice, struct util_text *text)
{
    const bool has_faults = advice_has_type(advice, SCENARIO_FAILURE_SCENARIO) &&
                            advice->job.scenario.config.n_faults > 0;
    const enum scenario_failure_type types[] = {has_faults ? SCENARIO_FAILURE_SCENARIO : NONE,
                                                SCENARIO_FAILURE_KILLED};
    const char *const leads[] = {has_faults ? " With its own faults, the job then takes"
                                            : " The job then takes",
                                 ", and with a JobManager crash"};

    for (size_t i = 0; i < sizeof(types) / sizeof(types[0]); i++) {
        const struct stats_difference *change =
            &advice->effects[types[i]].change.costs[RUN_COST_MAKESPAN];
        const struct util_unit unit = util_time_unit(change->baseline_mean);

        util_text_format(text, "%s %s instead of %s", leads[i],
                         advice_amount(unit, change->baseline_mean + change->mean).text,
                         advice_amount(unit, change->baseline_mean).text);
    }
    util_text_char(text, '.');
}

// Returns the type that clearly gains most in a measure, or NONE. The crash, which job recovery is
// for, needs only half as much.
static enum scenario_failure_type find_gain(const struct advice *advice,
                                            enum rating_measure measure)
{
    enum scenario_failure_type best = NONE;
    double largest = 0;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct rating_change *change = &advice->effects[type].rating.of[measure];
        const double gain = (type == CRASH ? 2 : 1) * (change->before - change->after);

        if (advice_has_type(advice, type) && change->state == CLAIM_BETTER && gain > largest) {
            best = type;
            largest = gain;
        }
    }
    return best;
}

// Appends the most frequent known cause whose impact fits, in plain words before its name.
static void describe_cause(const struct run_outcomes *outcomes, bool is_wrong,
                           struct util_text *text)
{
    const struct hazard *found = NULL;
    uint32_t most = 0;

    for (enum model_root_cause root = 0; root < MODEL_ROOT_COUNT; root++) {
        const struct hazard *hazard = hazard_of_root(root);

        if (hazard != NULL && outcomes->causes.runs[root] > most &&
            (hazard->impact == HAZARD_WRONG_OUTPUT) == is_wrong) {
            found = hazard;
            most = outcomes->causes.runs[root];
        }
    }
    if (!is_wrong && outcomes->causes.runs[MODEL_ROOT_WORKER_RESTART] > most) {
        util_text_format(text, ": %s (%s)", run_root_title(MODEL_ROOT_WORKER_RESTART),
                         model_root_cause_name(MODEL_ROOT_WORKER_RESTART));
    } else if (found != NULL) {
        util_text_format(text, ": %s (%s)", found->title, found->name);
    }
}

static const struct hazard *find_blocker(const struct advice *advice)
{
    for (uint32_t i = 0; i < advice->risks.n_findings; i++) {
        if (advice_is_blocking(advice, &advice->risks.findings[i])) {
            return advice->risks.findings[i].hazard;
        }
    }
    return NULL;
}

static bool has_blocker(const struct advice *advice)
{
    return find_blocker(advice) != NULL;
}

static void describe_fewer_failures(const struct advice *advice, enum scenario_failure_type type,
                                    struct util_text *text)
{
    const struct scenario_failure_occasion occasion = scenario_failure_occasion(type);
    const double after = advice_share(advice, advice->chosen, type, ADVICE_FAILED);
    const struct advice_words before =
        advice_percent(advice_share(advice, ADVICE_AS_WRITTEN, type, ADVICE_FAILED));

    if (advice_find_types(advice, advice->chosen, ADVICE_FAILED, 0) == 0) {
        util_text_format(text, " No %srun then fails, where %s do today %s",
                         has_blocker(advice) ? "simulated " : "", before.text, occasion.text);
    } else if (after > 0) {
        util_text_format(text, " %s of the runs then fail %s instead of %s",
                         advice_percent(after).text, occasion.text, before.text);
    } else {
        util_text_format(text, " No run then fails %s, where %s do today", occasion.text,
                         before.text);
    }
}

// Appends a clause if the advice clearly fails more runs to prevent wrong output.
static void describe_alert(const struct advice *advice, struct util_text *text)
{
    enum scenario_failure_type worst = NONE;
    double largest = 0;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct rating_change *of = advice->effects[type].rating.of;
        const double rise = of[RATING_FAILED].after - of[RATING_FAILED].before;

        if (advice_has_type(advice, type) && of[RATING_FAILED].state == CLAIM_WORSE &&
            of[RATING_WRONG].state == CLAIM_BETTER && rise > largest) {
            worst = type;
            largest = rise;
        }
    }
    if (worst == NONE) {
        return;
    }
    util_text_format(
        text, "; but %s of the runs fail %s instead of %s, so that %s finish with %s instead of %s",
        advice_percent(advice_share(advice, advice->chosen, worst, ADVICE_FAILED)).text,
        scenario_failure_occasion(worst).text,
        advice_percent(advice_share(advice, ADVICE_AS_WRITTEN, worst, ADVICE_FAILED)).text,
        advice_percent(advice_share(advice, advice->chosen, worst, ADVICE_SILENT)).text,
        advice_name_output(advice),
        advice_percent(advice_share(advice, ADVICE_AS_WRITTEN, worst, ADVICE_SILENT)).text);
}

static void describe_gain(const struct advice *advice, struct util_text *text)
{
    const enum scenario_failure_type rescued = find_gain(advice, RATING_FAILED);
    const enum scenario_failure_type saved = find_gain(advice, RATING_LOST_WORK);
    const enum scenario_failure_type type =
        rescued == NONE && saved != NONE && saved != SCENARIO_FAILURE_SCENARIO ? saved : CRASH;
    const struct util_unit unit = advice_work_unit(advice);
    const struct advice_words before =
        advice_amount(unit, advice->rows[ADVICE_AS_WRITTEN].lost_ns[type]);
    const struct advice_words after =
        advice_amount(unit, advice->rows[advice->chosen].lost_ns[type]);

    if (rescued != NONE) {
        describe_fewer_failures(advice, rescued, text);
        util_text_format(text, ", and a %scrash loses", rescued == CRASH ? "" : "JobManager ");
    } else {
        const size_t start = text->size + 1;

        util_text_format(text, " %s %sloses", scenario_failure_info(type)->phrase,
                         advice->plan.n_findings > 0 ? "then " : "");
        advice_capitalize(text, start);
    }
    util_text_format(text, " %s of work", after.text);
    // A job that never finishes loses little work only because it does little.
    if (rating_is_clear(&advice->effects[type].rating, RATING_LOST_WORK) &&
        advice->duration_ns > 0 && strcmp(before.text, after.text) != 0) {
        util_text_format(text, " instead of %s", before.text);
    }
    describe_alert(advice, text);
    util_text_char(text, '.');
}

static struct advice_words word_mean(enum run_cost cost, const struct run_spread *spread)
{
    return advice_amount(run_cost_unit(cost, spread->mean), spread->mean);
}

static bool has_hits(const struct advice *advice)
{
    const struct run_summary *after = &advice->effects[SCENARIO_FAILURE_SCENARIO].recommended;

    return after->outcomes.is_weighted && after->hit_delay.n > 0;
}

static void describe_hit(const struct advice *advice, struct util_text *text)
{
    const struct advice_effect *effect = &advice->effects[SCENARIO_FAILURE_SCENARIO];
    const struct run_summary *after = &effect->recommended;

    util_text_format(text, " A hit by the history %scosts about %s",
                     advice->plan.n_findings > 0 ? "then " : "",
                     word_mean(RUN_COST_EFFECTIVE_DELAY, &after->hit_delay).text);
    if (rating_is_clear(&effect->rating, RATING_DELAY) && effect->current.hit_delay.n > 0) {
        util_text_format(text, " (now %s)",
                         word_mean(RUN_COST_EFFECTIVE_DELAY, &effect->current.hit_delay).text);
    }
    util_text_format(
        text, " and %s, or %s and %s per run.",
        word_mean(RUN_COST_LOST_WORK, &after->hit_lost_work).text,
        word_mean(RUN_COST_EFFECTIVE_DELAY, &after->costs[RUN_COST_EFFECTIVE_DELAY]).text,
        word_mean(RUN_COST_LOST_WORK, &after->costs[RUN_COST_LOST_WORK]).text);
}

// With tuned durations, lost work would tell only the price of the gain.
static void describe_effect(const struct advice *advice, struct util_text *text)
{
    if (has_hits(advice)) {
        describe_hit(advice, text);
    } else if (advice_has_tuning(advice) && advice->compares_durations) {
        describe_durations(advice, text);
    } else {
        describe_gain(advice, text);
    }
}

// --- what remains --------------------------------------------------------------------------------

// Returns the type under which the advice adds the most wrong output, or NONE. The rise must be
// clear, or give the type its first wrong runs.
static enum scenario_failure_type find_added_output(const struct advice *advice)
{
    enum scenario_failure_type worst = NONE;
    double largest = 0;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct rating_change change = advice_rate_output(
            advice, &advice->rows[ADVICE_AS_WRITTEN], &advice->rows[advice->chosen], type);

        if (advice_has_type(advice, type) &&
            (change.state == CLAIM_WORSE || !(change.before > 0)) &&
            change.after - change.before > largest) {
            worst = type;
            largest = change.after - change.before;
        }
    }
    return worst;
}

static void describe_added_output(const struct advice *advice, struct util_text *text)
{
    const enum scenario_failure_type type = find_added_output(advice);
    const enum scenario_failure_type usual =
        advice_find_largest(advice, ADVICE_AS_WRITTEN, ADVICE_SILENT);
    const double today = advice_share(advice, ADVICE_AS_WRITTEN, usual, ADVICE_SILENT);

    if (type == NONE) {
        return;
    }
    util_text_format(
        text, "%s, %s of the runs finish with %s instead of %s",
        scenario_failure_occasion(type).text,
        advice_percent(advice_share(advice, advice->chosen, type, ADVICE_SILENT)).text,
        advice_name_output(advice),
        advice_percent(advice_share(advice, ADVICE_AS_WRITTEN, type, ADVICE_SILENT)).text);
    if (usual != type && today > 0) {
        util_text_format(text, "; %s, %s already do today", scenario_failure_occasion(usual).text,
                         advice_percent(today).text);
    }
    util_text_char(text, '.');
}

static void describe_blocker(const struct advice *advice, struct util_text *text)
{
    const struct hazard *rule = find_blocker(advice);

    if (rule != NULL) {
        util_text_format(text, "The problem below remains: %s (%s).", rule->title, rule->name);
    }
}

static void describe_decision(const struct advice *advice, struct util_text *text)
{
    if (!advice_asks_to_decide(advice)) {
        return;
    }
    util_text_add(text, "One decision about duplicate rows is left to you, because ");
    advice_describe_stake(advice, text);
    // Otherwise, declining would seem to rule out duplicates.
    if (advice_find_types(advice, advice->chosen, ADVICE_SILENT, 0) != 0) {
        char *verb = util_format("finish with %s", advice_name_output(advice));

        util_text_add(text, "; even if you decline more fixes, ");
        advice_describe_largest(advice, advice->chosen, ADVICE_SILENT, verb, text);
        free(verb);
    }
    util_text_char(text, '.');
}

static bool has_right_choice(const struct advice *advice)
{
    for (enum advice_row_id id = 0; id <= ADVICE_CURRENT; id++) {
        if (advice->rows[id].is_measured && advice_find_types(advice, id, ADVICE_SILENT, 0) == 0) {
            return true;
        }
    }
    return false;
}

// A choice under which more runs fail has fewer runs left that could finish with wrong output.
static bool removes_most_output(const struct choice_cell *chosen, const struct choice_cell *other)
{
    return 2.0 * other->silent * (chosen->runs - chosen->failed) <
           (double)chosen->silent * (other->runs - other->failed);
}

// Returns a clause on what the other choices would do against the wrong output of one type.
static const char *word_other_choices(const struct advice *advice, enum scenario_failure_type type)
{
    const struct advice_row *chosen = &advice->rows[advice->chosen];
    bool fails_instead = false;

    for (enum advice_row_id id = 0; id <= ADVICE_CURRENT; id++) {
        const struct advice_row *row = &advice->rows[id];

        if (!row->is_measured ||
            advice_rate_output(advice, chosen, row, type).state != CLAIM_BETTER) {
            continue;
        }
        if (removes_most_output(&chosen->counts[type], &row->counts[type])) {
            return ", because the fixes against that are left out";
        }
        fails_instead |= advice_share(advice, id, type, ADVICE_FAILED) >
                         advice_share(advice, advice->chosen, type, ADVICE_FAILED);
    }
    return fails_instead ? ", and other options reduce that only by failing more runs"
                         : ", and no fix prevents that";
}

static void describe_wrong_output(const struct advice *advice, struct util_text *text)
{
    const enum scenario_failure_type worst =
        advice_find_largest(advice, advice->chosen, ADVICE_SILENT);

    if (advice_find_types(advice, advice->chosen, ADVICE_SILENT, 0) == 0 ||
        find_added_output(advice) == worst) {
        return;
    }
    const bool is_old = advice->plan.n_findings > 0 &&
                        advice_share(advice, ADVICE_AS_WRITTEN, worst, ADVICE_SILENT) > 0;
    char *verb =
        util_format("%sfinish with %s", is_old ? "still " : "", advice_name_output(advice));

    advice_describe_largest(advice, advice->chosen, ADVICE_SILENT, verb, text);
    free(verb);
    if (!has_right_choice(advice)) {
        util_text_add(text, word_other_choices(advice, worst));
    }
    describe_cause(&advice->effects[worst].recommended.outcomes, true, text);
    util_text_char(text, '.');
}

static void describe_failures(const struct advice *advice, struct util_text *text)
{
    const enum scenario_failure_type worst =
        advice_find_largest(advice, advice->chosen, ADVICE_FAILED);

    // The decision is about these failures.
    if (advice_find_types(advice, advice->chosen, ADVICE_FAILED, 0) == 0 ||
        (advice_asks_to_decide(advice) && advice_trades_failures(advice))) {
        return;
    }
    advice_describe_largest(advice, advice->chosen, ADVICE_FAILED,
                            advice->plan.n_findings > 0 ? "still fail" : "fail", text);
    describe_cause(&advice->effects[worst].recommended.outcomes, false, text);
    util_text_char(text, '.');
}

// Shares come before costs, and costs count by the factor of their rise.
static double weigh_harm(const struct rating *rating)
{
    const struct rating_change *change = &rating->of[rating->deciding];

    return rating->deciding <= RATING_WRONG ? 1 + change->after - change->before
                                            : 1 - change->before / change->after;
}

static void describe_trade(const struct advice *advice, struct util_text *text)
{
    enum scenario_failure_type worst = NONE;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (advice_gets_worse(advice, type) &&
            (worst == NONE || weigh_harm(&advice->effects[type].rating) >
                                  weigh_harm(&advice->effects[worst].rating))) {
            worst = type;
        }
    }
    if (worst != NONE) {
        advice_describe_harm(advice, worst, text);
        util_text_char(text, '.');
    }
}

// In the order of their importance. Each appends one sentence, or nothing.
static const struct {
    void (*describe)(const struct advice *advice, struct util_text *text);
    bool has_own_place; // further down, so that it needs no note
} remains[] = {{describe_added_output, false}, {describe_blocker, true},
               {describe_decision, true},      {describe_wrong_output, false},
               {describe_failures, false},     {describe_trade, true}};
#define REMAINS (sizeof(remains) / sizeof(remains[0]))

// Appends the first such sentence from the index `first` on. Returns its index, or REMAINS.
static size_t describe_next(const struct advice *advice, size_t first, struct util_text *text)
{
    struct util_text sentence = {0};
    size_t i = first;

    for (; i < REMAINS; i++) {
        remains[i].describe(advice, &sentence);
        if (sentence.size > 0) {
            advice_capitalize(&sentence, 0);
            util_text_begin_sentence(text);
            util_text_add(text, util_text_string(&sentence));
            break;
        }
    }
    util_text_release(&sentence);
    return i;
}

static bool fails_undisturbed(const struct advice *advice, enum advice_row_id id)
{
    return advice_share(advice, id, NONE, ADVICE_FAILED) > ADVICE_MOST_RUNS;
}

static const char *name_undisturbed(const struct advice *advice)
{
    return scenario_count_kept_faults(&advice->job.scenario) > 0 ? "with its own faults alone"
                                                                 : "without any failure";
}

// Nothing else matters if the job cannot even finish undisturbed.
static void describe_unfinished(const struct advice *advice, const char *subject,
                                struct util_text *text)
{
    bool has_remedy = false;

    if (!fails_undisturbed(advice, advice->chosen)) {
        return;
    }
    for (enum advice_row_id id = 0; id < ADVICE_ROWS; id++) {
        has_remedy |= advice->rows[id].is_measured && !fails_undisturbed(advice, id);
    }
    util_shown(text, subject);
    util_text_format(text, " fails in %s of its runs %s%s",
                     advice_percent(advice_share(advice, advice->chosen, NONE, ADVICE_FAILED)).text,
                     name_undisturbed(advice), has_remedy ? "" : ", whatever the options");
    // The cause that no option removes is the one that remains with all fixes.
    describe_cause(has_remedy || advice->fixed_outcomes.bad == 0
                       ? &advice->effects[NONE].recommended.outcomes
                       : &advice->fixed_outcomes,
                   false, text);
    util_text_add(text, ". ");
}

// Faults that every run keeps can also cause wrong output, and options can help against those.
static bool is_ruined(const struct advice *advice)
{
    const struct choice_cell *usual = &advice->rows[advice->chosen].counts[NONE];

    return scenario_count_kept_faults(&advice->job.scenario) == 0
               ? advice_share(advice, advice->chosen, NONE, ADVICE_SILENT) > ADVICE_MOST_RUNS
               : has_blocker(advice) && usual->silent > 0 && usual->bad == usual->runs;
}

// Nor does anything else matter if the output is wrong without a failure.
static void describe_ruined(const struct advice *advice, const char *subject,
                            struct util_text *text)
{
    util_shown(text, subject);
    util_text_format(text, " finishes with wrong output in %s of its runs %s",
                     advice_percent(advice_share(advice, advice->chosen, NONE, ADVICE_SILENT)).text,
                     name_undisturbed(advice));
    describe_cause(&advice->effects[NONE].recommended.outcomes, true, text);
    util_text_add(text, has_blocker(advice) ? ". Correct that first, as described below."
                                            : ". Correct that first.");
}

// The reason for which no option saves a job takes the place of what remains.
static bool opens_with_remains(const struct advice *advice)
{
    return !fails_undisturbed(advice, advice->chosen) && !is_ruined(advice) &&
           !advice_opens_with_decision(advice);
}

void advice_describe_opening(const struct advice *advice, const char *subject,
                             struct util_text *text)
{
    if (is_ruined(advice)) {
        describe_ruined(advice, subject, text);
        return;
    }
    describe_unfinished(advice, subject, text);
    describe_action(advice, subject, text);
    describe_effect(advice, text);
    if (opens_with_remains(advice)) {
        (void)describe_next(advice, 0, text);
    }
}

static void add_history(const struct advice *advice, struct document *document)
{
    const struct run_summary *after = &advice->effects[SCENARIO_FAILURE_SCENARIO].recommended;
    struct util_text text = {0};

    if (!after->outcomes.is_weighted) {
        return;
    }
    // The options change the job's duration, and thus which starts meet a failure.
    if (advice->plan.n_findings > 0 && after->outcomes.weighted_hits > 0) {
        util_text_add(&text, "With the changes, ");
    }
    run_outcomes_describe_hits(&after->outcomes, &text);
    util_text_char(&text, '.');
    if (has_hits(advice) && advice_opens_with_decision(advice)) {
        describe_hit(advice, &text);
    }
    if (has_hits(advice) && advise_has_history(&advice->job)) {
        run_describe_basis(&advice->job.scenario.config, after->costs[RUN_COST_FAULTLESS].max,
                           &text);
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, "History", &text);
}

void advice_add_remains(const struct advice *advice, struct document *document)
{
    struct util_text text = {0};
    size_t i = opens_with_remains(advice) ? describe_next(advice, 0, &text) + 1 : 0;

    util_text_clear(&text);
    for (; i < REMAINS; i++) {
        const size_t size = text.size;

        i = describe_next(advice, i, &text);
        // The first sentence has the bad runs of a job that no option saves.
        if (i < REMAINS && (remains[i].has_own_place ||
                            (remains[i].describe == describe_wrong_output && is_ruined(advice)) ||
                            (remains[i].describe == describe_failures &&
                             fails_undisturbed(advice, advice->chosen)))) {
            text.size = size;
        }
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, "Remains", &text);
    add_history(advice, document);
}
