// SPDX-License-Identifier: GPL-3.0-or-later
//
// The first lines of the advice: what to do, what that gains and costs, and what still goes wrong.
#include <inttypes.h>
#include <math.h>
#include <string.h>

#include "advice/text/text.h"
#include "advice/text/words.h"
#include "experiment/run/cut_off.h"
#include "experiment/run/diagnosis.h"
#include "hazards/check.h"
#include "hazards/print.h"
#include "util/shown.h"

#define NONE SCENARIO_FAILURE_NONE
#define MOST_RUNS 0.5

// --- what to do ----------------------------------------------------------------------------------

static void describe_action(const struct advice *advice, struct util_text *text)
{
    const struct hazard_context context = advice_context_with_plan(advice);
    const bool disables =
        hazard_recovers(&(struct hazard_check){.context = &advice->job.context}) &&
        !hazard_recovers(&(struct hazard_check){.context = &context});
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
    util_text_add(text, advice->plan.n_findings > 0 ? "." : "Keep the current options.");
}

static void describe_today(const struct advice *advice, const char *subject, struct util_text *text)
{
    const unsigned often = advice_find_types(advice, ADVICE_AS_WRITTEN, ADVICE_FAILED, MOST_RUNS);
    const unsigned ever = advice_find_types(advice, ADVICE_AS_WRITTEN, ADVICE_FAILED, 0);
    const unsigned notably = advice_find_types(advice, ADVICE_AS_WRITTEN, ADVICE_FAILED, 0.05);
    const unsigned always = advice_find_types(advice, ADVICE_AS_WRITTEN, ADVICE_FAILED, 0.95);

    if (ever == 0) {
        return;
    }
    const bool is_fleet = advice->job.fleet.simulate != NULL;

    util_text_add(text, is_fleet ? " Today, runs of " : " Today, ");
    util_shown(text, subject);
    util_text_format(text, "%s fail%s ",
                     often == 0        ? " can"
                     : often == always ? ""
                                       : " mostly",
                     often == 0 || is_fleet ? "" : "s");
    advice_describe_types(advice, often != 0 ? often : ever, text);
    if (often != 0 && often != notably) {
        util_text_add(text, ", and sometimes ");
        advice_describe_types(advice, notably & ~often, text);
    }
    util_text_char(text, '.');
}

static void describe_decision(const struct advice *advice, const char *subject,
                              struct util_text *text)
{
    const bool repeats_rows = advice_find_types(advice, advice->chosen, ADVICE_SILENT, 0) != 0;

    util_text_format(text, "Decide whether the job may finish with duplicate rows%s.",
                     repeats_rows ? " more often" : "");
    describe_today(advice, subject, text);
    util_text_format(text,
                     " Fixes would %s, but %s, and no failure would alert you (SINK-TWICE).",
                     advice_trades_failures(advice) ? "keep it running" : "save work",
                     repeats_rows ? "it would then repeat rows in more cases"
                                  : "it could then repeat rows");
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

static void describe_gain(const struct advice *advice, struct util_text *text)
{
    const struct advice_effect *crash = &advice->effects[SCENARIO_FAILURE_KILLED];
    const struct stats_difference *lost = &crash->change.costs[RUN_COST_LOST_WORK];
    const struct util_unit unit = advice_work_unit(advice);
    const struct advice_words before =
        advice_amount(unit, advice->rows[ADVICE_AS_WRITTEN].lost_ns[SCENARIO_FAILURE_KILLED]);
    const struct advice_words after =
        advice_amount(unit, advice->rows[advice->chosen].lost_ns[SCENARIO_FAILURE_KILLED]);

    // Lost work would then tell only the price of the gain.
    if (advice_has_tuning(advice) && advice->compares_durations) {
        describe_durations(advice, text);
        return;
    }
    util_text_format(text, " A JobManager crash %sloses %s of work",
                     advice->plan.n_findings > 0 ? "then " : "", after.text);
    // A job that never finishes loses little work only because it does little.
    if (lost->clear && advice_duration_ns(advice) > 0 && strcmp(before.text, after.text) != 0) {
        util_text_format(text, " instead of %s", before.text);
    }
    util_text_char(text, '.');
}

static struct advice_words word_mean(enum run_cost cost, const struct run_spread *spread)
{
    return advice_amount(run_cost_unit(cost, spread->mean), spread->mean);
}

static void describe_history(const struct advice *advice, struct util_text *text)
{
    const struct advice_effect *effect = &advice->effects[SCENARIO_FAILURE_SCENARIO];
    const struct run_summary *after = &effect->recommended;

    if (!after->outcomes.is_weighted) {
        return;
    }
    util_text_char(text, ' ');
    run_outcomes_describe_hits(&after->outcomes, text);
    if (after->hit_delay.n == 0) {
        util_text_char(text, '.');
        return;
    }
    const struct advice_words delay = word_mean(RUN_COST_EFFECTIVE_DELAY, &after->hit_delay);

    util_text_format(text, ". A hit %scosts about %s", advice->plan.n_findings > 0 ? "then " : "",
                     delay.text);
    if (effect->change.costs[RUN_COST_EFFECTIVE_DELAY].clear && effect->current.hit_delay.n > 0) {
        util_text_format(text, " (now %s)",
                         word_mean(RUN_COST_EFFECTIVE_DELAY, &effect->current.hit_delay).text);
    }
    util_text_format(
        text, " and %s, or %s and %s per run.",
        word_mean(RUN_COST_LOST_WORK, &after->hit_lost_work).text,
        word_mean(RUN_COST_EFFECTIVE_DELAY, &after->costs[RUN_COST_EFFECTIVE_DELAY]).text,
        word_mean(RUN_COST_LOST_WORK, &after->costs[RUN_COST_LOST_WORK]).text);
    if (advise_has_history(&advice->job)) {
        run_describe_basis(&advice->job.scenario.config, after->costs[RUN_COST_FAULTLESS].max,
                           text);
    }
}

static void describe_cost(const struct advice *advice, struct util_text *text)
{
    const double *before_ns = advice->rows[ADVICE_AS_WRITTEN].delay_ns;
    const double *after_ns = advice->rows[advice->chosen].delay_ns;
    const struct util_unit unit = advice_delay_unit(advice);
    enum scenario_failure_type worst = NONE;
    double worst_ns = 0;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (advice_adds_delay(advice, type) && after_ns[type] - before_ns[type] > worst_ns) {
            worst = type;
            worst_ns = after_ns[type] - before_ns[type];
        }
    }
    if (worst != NONE) {
        util_text_format(text, " The delay %s rises from %s to %s.",
                         scenario_failure_occasion(worst).text,
                         advice_number(before_ns[worst] / unit.size).text,
                         advice_amount(unit, after_ns[worst]).text);
    }
}

// --- what still goes wrong -----------------------------------------------------------------------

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

static bool has_blocker(const struct advice *advice)
{
    for (uint32_t i = 0; i < advice->risks.n_findings; i++) {
        if (advice_is_blocking(advice, &advice->risks.findings[i])) {
            return true;
        }
    }
    return false;
}

static void describe_remaining_failures(const struct advice *advice, struct util_text *text)
{
    const unsigned types = advice_find_types(advice, advice->chosen, ADVICE_FAILED, 0);
    const enum scenario_failure_type worst =
        advice_find_largest(advice, advice->chosen, ADVICE_FAILED);

    if (types == 0) {
        const bool has_failed = advice_find_types(advice, ADVICE_AS_WRITTEN, ADVICE_FAILED, 0) != 0;

        util_text_add(text, !has_failed ? ""
                            : has_blocker(advice)
                                ? " With these options, no simulated run fails, but the problem "
                                  "below remains."
                                : " With these options, no run fails.");
        return;
    }
    const double share = advice_share(advice, advice->chosen, worst, ADVICE_FAILED);
    const bool varies =
        advice_find_types(advice, advice->chosen, ADVICE_FAILED, 0.99 * share) != types;

    util_text_char(text, ' ');
    if (varies || advice->job.fleet.n_jobs > 1) {
        advice_describe_most(advice, advice->chosen, ADVICE_FAILED, text);
    } else {
        util_text_format(text, "%s of the runs", advice_percent(share).text);
    }
    util_text_add(text, advice->plan.n_findings > 0 ? " still fail " : " fail ");
    advice_describe_types(advice, types, text);
    describe_cause(&advice->effects[worst].recommended.outcomes, false, text);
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

// The types under which the job finishes with wrong output where it has so far failed.
static unsigned find_silenced(const struct advice *advice)
{
    unsigned types = 0;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct choice_cell *before = &advice->rows[ADVICE_AS_WRITTEN].counts[type];
        const struct choice_cell *after = &advice->rows[advice->chosen].counts[type];

        if (advice_has_type(advice, type) && after->failed < before->failed &&
            choice_share(after, after->silent) > 2 * choice_share(before, before->silent)) {
            types |= ADVISE_ONLY(type);
        }
    }
    return types;
}

static void describe_wrong_output(const struct advice *advice, struct util_text *text)
{
    const bool is_silent = advice_find_types(advice, advice->chosen, ADVICE_SILENT, 0) != 0;
    const enum advice_count count = is_silent ? ADVICE_SILENT : ADVICE_LEFT_ROWS;
    const enum scenario_failure_type worst = advice_find_largest(advice, advice->chosen, count);
    const double share = advice_share(advice, advice->chosen, worst, count);
    const double before = advice_share(advice, ADVICE_AS_WRITTEN, worst, count);

    if (!(share > 0)) {
        return;
    }
    util_text_char(text, ' ');
    advice_describe_most(advice, advice->chosen, count, text);
    if (!is_silent) {
        util_text_add(text, " fail and leave rows, which a rerun repeats.");
        return;
    }
    util_text_add(text, " finish with wrong output");
    if (share > 2 * before && advice->job.fleet.n_jobs == 1) {
        util_text_format(text, ", against %s today", advice_percent(before).text);
    } else if (!has_right_choice(advice)) {
        util_text_add(text, ", and no option fully prevents that");
    }
    describe_cause(&advice->effects[worst].recommended.outcomes, true, text);
    util_text_char(text, '.');
    if (find_silenced(advice) != 0) {
        util_text_add(text, " Some of these runs fail visibly today, but would go unnoticed.");
    }
}

static void describe_late_runs(const struct advice *advice, struct util_text *text)
{
    enum scenario_failure_type worst = NONE;
    double largest = 0;

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct run_summary *summary = &advice->effects[type].recommended;
        const double share = summary->deadline_missed / fmax(1, summary->outcomes.runs);

        worst = share > largest ? type : worst;
        largest = fmax(largest, share);
    }
    if (largest > 0) {
        const bool is_hit =
            worst == SCENARIO_FAILURE_SCENARIO && advice->rows[advice->chosen].has_hits;

        util_text_format(text, "%s%s of the runs miss the deadline %s.", text->size > 0 ? " " : "",
                         advice_percent(largest).text,
                         is_hit ? "if the history hits them"
                                : scenario_failure_occasion(worst).text);
    }
}

// Such runs count as failed above, although the job might have finished.
static void describe_cut_off(const struct advice *advice, struct util_text *text)
{
    struct run_outcomes all = {0};
    struct util_text sentences = {0};

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        run_outcomes_merge(&all, &advice->effects[type].current.outcomes);
        run_outcomes_merge(&all, &advice->effects[type].recommended.outcomes);
    }
    run_cut_off_describe(&all, "some runs", &sentences);
    util_text_format(text, "%s%s", text->size > 0 && sentences.size > 0 ? " " : "",
                     util_text_string(&sentences));
    util_text_release(&sentences);
}

static bool fails_undisturbed(const struct advice *advice, enum advice_row_id id)
{
    return advice_share(advice, id, NONE, ADVICE_FAILED) > MOST_RUNS;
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
                     scenario_count_kept_faults(&advice->job.scenario) > 0
                         ? "with its own faults alone"
                         : "without any failure",
                     has_remedy ? "" : ", whatever the options");
    // The cause that no option removes is the one that remains with all fixes.
    describe_cause(has_remedy || advice->fixed_outcomes.bad == 0
                       ? &advice->effects[NONE].recommended.outcomes
                       : &advice->fixed_outcomes,
                   false, text);
    util_text_add(text, ". ");
}

static void describe_advice(const struct advice *advice, const char *subject,
                            struct util_text *text)
{
    describe_unfinished(advice, subject, text);
    const bool is_unfinished = text->size > 0;

    describe_action(advice, text);
    if (!is_unfinished && advice->plan.n_findings > 0) {
        describe_today(advice, subject, text);
    }
    if (!is_unfinished) {
        describe_remaining_failures(advice, text);
    }
    describe_history(advice, text);
    if (advice->effects[SCENARIO_FAILURE_SCENARIO].recommended.outcomes.weighted_hits == 0) {
        describe_gain(advice, text);
    }
    describe_cost(advice, text);
    describe_wrong_output(advice, text);
}

// --- what must be read first ---------------------------------------------------------------------

static const char *lead_of_blocker(const struct hazard *held_by)
{
    if (held_by == NULL) {
        return "Correct this first; the changes below do not fix it.";
    }
    if (held_by->loses_rows) {
        return "Job recovery stays off, because it can lose rows.";
    }
    return held_by->rules_out_recovery && held_by->impact == HAZARD_FAILED_JOB
               ? "Job recovery stays off, because a recovered job can fail or hang."
               : "Correct this first, and then repeat the command.";
}

// No figure shows these reasons for the changes, or these limits of the answer.
static void add_unmeasured(const struct advice *advice, struct document *document)
{
    const struct hazard_context *context = &advice->job.context;
    const struct hazard *rejection = hazard_of_root(advice->job.scenario.config.rejection);
    struct util_text text = {0};

    if (rejection != NULL) {
        util_text_format(&text, "With the current settings, Flink rejects the job: %s (%s). ",
                         rejection->title, rejection->name);
    }
    hazard_print_output_risks(context, &text);
    for (uint32_t i = 0; i < advice->plan.n_findings; i++) {
        const struct hazard *hazard = advice->plan.findings[i].hazard;

        if (hazard->rules_out_recovery && hazard->impact != HAZARD_WRONG_OUTPUT &&
            !hazard_is_simulated(hazard)) {
            util_text_format(&text, "The runs do not show that %s (%s). ", hazard->title,
                             hazard->name);
        }
    }
    for (uint32_t i = 0; i < advice->changes.n_findings; i++) {
        if (advice_is_held_back(&advice->changes.findings[i].fix)) {
            util_text_add(&text, "The figures include changes that were not written. ");
            break;
        }
    }
    text.size -= text.size > 0; // the last space
    hazard_print_incomplete(config_missing(context->config), &text);
    document_add(document, DOCUMENT_WARNING, DOCUMENT_SHORTEST, NULL, &text);
}

static void add_not_modelled(const struct advice *advice, struct document *document)
{
    const struct scenario *scenario = &advice->job.scenario;
    struct util_text text = {0};

    for (uint32_t i = 0; i < scenario->n_not_modelled; i++) {
        util_text_add(&text, i > 0 ? ", "
                                   : "The figures ignore these options, which affect recovery but "
                                     "are not modelled: ");
        util_shown(&text, scenario->not_modelled[i]);
    }
    util_text_add(&text, text.size > 0 ? "." : "");
    document_add(document, DOCUMENT_WARNING, DOCUMENT_SHORTEST, NULL, &text);
}

static void add_warnings(const struct advice *advice, struct document *document)
{
    const struct scenario_overrides *overrides = advice->job.input.overrides;
    struct util_text text = {0};
    struct util_page page;

    if (overrides != NULL && overrides->text != NULL && advice->job.scenario.cluster == NULL) {
        document_format(document, DOCUMENT_WARNING, DOCUMENT_SHORTEST,
                        "Only the Flink options in the recorded job are known. For advice on your "
                        "cluster's configuration, pass it with --config: a file, or the URL of "
                        "the JobManager.");
    }
    for (uint32_t i = 0; i < advice->plan.n_findings + advice->risks.n_findings; i++) {
        const struct hazard_finding *finding =
            i < advice->plan.n_findings ? &advice->plan.findings[i]
                                        : &advice->risks.findings[i - advice->plan.n_findings];

        hazard_print_refuted(finding, &text);
        if (finding->warning != NULL) {
            util_text_format(&text, "%s%s", text.size > 0 ? " " : "", finding->warning);
        }
        document_add(document, DOCUMENT_WARNING, DOCUMENT_SHORTEST, NULL, &text);
    }
    util_page_init(&page, &text, &(struct util_style){.width = 80});
    for (uint32_t i = 0; i < advice->risks.n_findings; i++) {
        if (advice_is_blocking(advice, &advice->risks.findings[i])) {
            document_format(document, DOCUMENT_LEAD, DOCUMENT_SHORTEST, "%s",
                            lead_of_blocker(advice->risks.findings[i].held_by));
            hazard_print_finding(&advice->job.context, &advice->risks.findings[i], &page);
            advice_add_page(&page, document);
        }
    }
}

static void describe_without_job(const struct advice *advice, struct util_text *text)
{
    hazard_print_output_risks(&advice->job.context, text);
    if (advice->plan.n_findings < advice->proposal.plan.n_findings) {
        util_text_add(text,
                      "Fixes are withheld, because they can turn a failed job into one with "
                      "duplicate rows. With a job, Recoup measures that. To accept duplicates "
                      "instead, suppress the rule; `recoup help SINK-TWICE` shows how.");
    } else {
        util_text_add(text, advice->plan.n_findings > 0
                                ? "These changes suit a batch job that takes less than a day."
                                : "No change is recommended.");
    }
    hazard_print_incomplete(config_missing(advice->job.context.config), text);
    util_text_add(text, " Nothing was simulated. For advice on your job, name it too: recoup "
                        "advise JOB --config FILE.");
}

void advice_add_answer(const struct advice *advice, const char *subject, struct document *document)
{
    struct util_text text = {0};

    if (advice->job.input.path == NULL) {
        describe_without_job(advice, &text);
    } else if (!advice_has_runs(advice)) {
        document_format(document, DOCUMENT_ANSWER, DOCUMENT_SHORTEST,
                        "No recommendation, because the runs were interrupted.");
        return;
    } else if (advice_asks_to_decide(advice)) {
        describe_decision(advice, subject, &text);
        describe_history(advice, &text);
    } else {
        describe_advice(advice, subject, &text);
    }
    document_add(document, DOCUMENT_ANSWER, DOCUMENT_SHORTEST, NULL, &text);
    describe_late_runs(advice, &text);
    describe_cut_off(advice, &text);
    document_add(document, DOCUMENT_WARNING, DOCUMENT_SHORTEST, NULL, &text);
    if (advice->job.input.path != NULL) {
        add_unmeasured(advice, document);
    }
    add_not_modelled(advice, document);
    add_warnings(advice, document);
}
