// SPDX-License-Identifier: GPL-3.0-or-later
//
// What an objective adds to the sweep's screen: its answer, a column, and the influence of the
// axes.
#include <inttypes.h>
#include <math.h>
#include <stdio.h>

#include "results/recommend/objective/parts.h"
#include "results/recommend/text/text.h"
#include "results/run/loss_causes.h"
#include "results/statistics/warnings.h"
#include "results/survey/review.h"
#include "scenarios/loader/loader.h"
#include "util/shown.h"
#include "util/units.h"

#define TAB DOCUMENT_CELL
#define EFFECTS_MAX 6u
#define SHARE_MIN 0.0005 // of the variance; below it would read 0.0%

static enum results_quantity goal_quantity(const struct recommend_goal *goal)
{
    return goal->priced ? RESULTS_QUANTITY_PRICE : goal->terms[0].metric->quantity;
}

// Only a count is shown with fractions of its stored unit.
static struct util_estimate amount(enum results_quantity quantity, double value)
{
    struct util_estimate words;
    char text[RESULTS_UNITS_SIZE];

    value = quantity == RESULTS_QUANTITY_COUNT ? value : round(value);
    (void)snprintf(words.text, sizeof(words.text), "%s", results_quantity(text, quantity, value));
    return words;
}

// Appends a value with its interval, as in "7 s (95% CI 5 s to 9 s)".
static void describe_estimate(enum results_quantity quantity, double value,
                              struct results_interval interval, struct results_text *text)
{
    results_text_add(text, amount(quantity, value).text);
    if (isfinite(interval.low) && isfinite(interval.high)) {
        results_text_format(text, " (95%% CI %s to %s)", amount(quantity, interval.low).text,
                            amount(quantity, interval.high).text);
    } else if (isfinite(interval.low)) {
        results_text_format(text, " (95%% CI at least %s)", amount(quantity, interval.low).text);
    } else if (isfinite(interval.high)) {
        results_text_format(text, " (95%% CI at most %s)", amount(quantity, interval.high).text);
    } else {
        results_text_add(text, " (no interval)");
    }
}

void recommend_make_column(struct recommendation *r)
{
    const char *shown = "lost-work|delay|effective-delay|io-event-store-bytes|io-server-requests";
    const struct recommend_goal *goal = &r->question->goal;
    const struct util_unit work_unit = sweep_find_unit(r->survey, SURVEY_LOST_WORK);

    if (!goal->priced && goal->statistic.kind == SCENARIO_MEAN &&
        scenario_choice_index(shown, goal->terms[0].metric->name, false) >= 0) {
        return;
    }
    const char **cells = recommend_alloc(r, r->survey->n_points, sizeof(*cells));

    for (uint32_t i = 0; i < r->n_candidates; i++) {
        struct util_estimate *cell = recommend_alloc(r, 1, sizeof(*cell));
        const double value = r->points[r->candidates[i]].goal.value;

        *cell = goal_quantity(goal) == RESULTS_QUANTITY_SLOT_TIME
                    ? util_estimate_in(NULL, work_unit, value, RESULTS_UNKNOWN)
                    : amount(goal_quantity(goal), value);
        cells[r->candidates[i]] = cell->text;
    }
    r->objective.name = goal->text;
    r->objective.cells = cells;
}

// --- the answer ----------------------------------------------------------------------------------

static const char *introduce_answer(const struct recommendation *r)
{
    bool has_any_within = false;

    if (r->objective.point != SURVEY_NONE) {
        return study_status(&r->study) != TRADEOFF_NONE ? "Recommended"
                                                        : "Best in these runs, but not recommended";
    }
    for (uint32_t i = 0; i < r->n_candidates; i++) {
        has_any_within |= r->points[r->candidates[i]].excess <= 0;
    }
    return r->question->n_bounds == 0 ? "Every setting has runs that end badly. The closest is"
           : has_any_within
               ? "Every setting within the bounds has runs that end badly. The closest "
                 "of all settings is"
               : "No setting in this sweep meets the bounds. The closest is";
}

// The objective is lowest where the job is smallest or the failure mildest, which nobody chooses.
static void describe_selected_condition(const struct recommendation *r, struct results_text *text)
{
    results_text_add(text, "The objective also selected a condition: ");
    results_shown(text, r->survey->conditions[r->study.shown].label);
    results_text_add(text, ". The result holds only there.");
    if (r->study.has_choice) {
        results_text_add(text, " For one setting under all conditions, use --across ");
        for (uint32_t a = 0, n = 0; a < r->opened.n_axes; a++) {
            if (r->opened.axes[a].is_condition) {
                results_text_add(text, n++ > 0 ? "," : "");
                results_shown(text, r->opened.axes[a].name);
            }
        }
        results_text_char(text, '.');
    }
}

static void add_answer(const struct recommendation *r, const struct results_style *style,
                       struct document *document)
{
    const struct survey_point *answer = &r->survey->points[r->answer];
    const enum tradeoff_gap gap = r->study.tradeoffs[r->study.shown].gap;
    struct results_text text = {0};

    if (gap == TRADEOFF_INCOMPLETE || gap == TRADEOFF_ONE_MOMENT) {
        study_describe_answer(&r->study, &text);
        results_text_char(&text, '\n');
    }
    results_text_format(&text, "%s: ", introduce_answer(r));
    results_shown(&text, recommend_label(answer));
    document_add(document, DOCUMENT_ANSWER, DOCUMENT_SHORTEST, NULL, &text);
    if (r->selects_condition && r->objective.point != SURVEY_NONE) {
        describe_selected_condition(r, &text);
        document_add(document, DOCUMENT_WARNING, DOCUMENT_SHORTEST, NULL, &text);
    }
    survey_describe(answer, style, &text);
    results_text_format(&text, " The JobManager failed in %" PRIu32 " of %" PRIu32 " runs.",
                        recommend_count_failovers(answer), tradeoff_count(answer).runs);
    document_add_colored(document, DOCUMENT_TEXT, NULL,
                         answer->outcomes.bad > 0 ? RESULTS_RED : RESULTS_PLAIN, &text);
}

// Ends the sentence on a goal or a bound, and adds what limits it.
static void describe_limits(const struct recommendation *r, enum results_quantity quantity,
                            struct scenario_statistic statistic,
                            const struct recommend_measured *measured, struct results_text *text)
{
    const uint64_t needed = statistic.kind == SCENARIO_QUANTILE
                                ? results_quantile_runs_needed(statistic.share, RESULTS_CONFIDENCE)
                                : 0;

    results_text_char(text, '.');
    if (r->question->across != NULL) {
        results_text_add(text, " It is highest for ");
        results_shown(text, r->opened.conditions[measured->worst->condition].label);
        results_text_format(text, ", with %s.", amount(quantity, measured->worst_value).text);
    }
    if (r->survey->points[r->answer].n_runs < needed) {
        results_text_format(text,
                            " At least %" PRIu64 " runs%s are needed for a confidence interval. "
                            "Add runs (--runs, or `replications` in a sweep file).",
                            needed, r->question->across != NULL ? " per condition" : "");
    }
}

static void add_goal(const struct recommendation *r, struct document *document)
{
    const struct recommend_goal *goal = &r->question->goal;
    const struct recommend_measured *measured = &r->points[r->answer].goal;
    const bool is_averaged = r->question->across != NULL && goal->statistic.kind != SCENARIO_MEAN;
    struct results_text text = {0};

    results_text_format(&text, "%s%s: ", goal->text,
                        is_averaged ? ", averaged over the conditions" : "");
    describe_estimate(goal_quantity(goal), measured->value, measured->interval, &text);
    describe_limits(r, goal_quantity(goal), goal->statistic, measured, &text);
    for (uint32_t i = 0; i < goal->n_terms; i++) {
        if (!survey_measures(&r->survey->points[r->answer], goal->terms[i].metric)) {
            results_text_format(
                &text,
                " %s was not measured and counts as 0, because " SCENARIO_UNMEASURED_REASON ".",
                goal->terms[i].metric->name);
        }
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_SHORTEST, "Goal", &text);
}

static void add_bound(const struct recommendation *r, uint32_t index, struct document *document)
{
    const struct recommend_bound *bound = &r->question->bounds[index];
    const struct recommend_measured *measured = &r->points[r->answer].bounds[index];
    const enum results_quantity quantity = bound->metric->quantity;
    const bool meets = measured->value <= (double)bound->limit;
    struct results_text text = {0};

    results_text_format(&text, "%s: ", bound->text);
    if (!survey_measures(&r->survey->points[r->answer], bound->metric)) {
        results_text_add(&text, "not tested, because " SCENARIO_UNMEASURED_REASON ".");
        document_add_colored(document, DOCUMENT_NOTE, "Bound", RESULTS_YELLOW, &text);
        return;
    }
    describe_estimate(quantity, measured->value, measured->interval, &text);
    results_text_format(&text, "; %s %s", meets ? "at most" : "more than",
                        amount(quantity, (double)bound->limit).text);
    describe_limits(r, quantity, bound->statistic, measured, &text);
    document_add_colored(document, DOCUMENT_NOTE, "Bound", meets ? RESULTS_PLAIN : RESULTS_RED,
                         &text);
}

static void describe_runner_up(const struct recommendation *r, struct results_text *text)
{
    const struct results_difference *d = &r->difference.goal;
    const enum claim_state state = r->difference.claim.state;
    const bool is_open = state == CLAIM_SAME || state == CLAIM_UNCLEAR;

    if (r->runner_up == SURVEY_NONE) {
        results_text_add(text, "None. No other point meets the requirements.");
        return;
    }
    results_shown(text, recommend_label(&r->survey->points[r->runner_up]));
    results_text_add(text, ". Difference from the selected point: ");
    if (r->difference.lacks_common_runs) {
        results_text_add(text, "too few common runs.");
        return;
    }
    results_text_add(text, d->mean > 0 ? "+" : "");
    describe_estimate(goal_quantity(&r->question->goal), d->mean, d->interval, text);
    if (is_open && !d->clear && (d->interval.low > 0 || d->interval.high < 0)) {
        results_text_format(text, ": measurable, but under the %.0f%% threshold",
                            100 * RESULTS_CLEAR_SHARE);
    } else if (is_open && !isnan(d->interval.low)) {
        results_text_add(text, ": not a clear difference");
    }
    results_text_char(text, '.');
}

// If no point qualifies, the largest cause of lost work is the likely obstacle.
static void describe_main_cause(const struct survey_point *point, struct results_text *text)
{
    enum model_cause largest = 0;
    double lost_ns = 0;

    for (enum model_cause cause = 0; cause < MODEL_CAUSE_COUNT; cause++) {
        largest = point->causes[cause] > point->causes[largest] ? cause : largest;
        lost_ns += point->causes[cause];
    }
    if (lost_ns > 0) {
        results_text_format(text, "%s: %.0f%% of its lost work was %s.", model_cause_name(largest),
                            100 * point->causes[largest] / lost_ns, results_loss_phrase(largest));
    }
}

// A setting that is cheap because it loses data is not a good one, so the user must see it.
static void describe_findings(const struct recommendation *r, struct results_text *lines)
{
    const struct survey_point *answer = &r->survey->points[r->answer];

    survey_describe_flags(r->survey, answer, lines);
    for (uint32_t m = 0; answer->n_violations > 0 && m < answer->n_members; m++) {
        if (answer->members[m]->violations == answer->violations) {
            answer = answer->members[m];
            results_text_format(lines, "Most are in %s:\n",
                                r->opened.conditions[answer->condition].label);
        }
    }
    survey_describe_violations(&r->opened, answer, lines);
}

// describe_limits() warns of the quantiles that the question asks for. The others do not count.
static void describe_warnings(const struct recommendation *r, struct results_text *lines)
{
    const struct survey_point *answer = &r->survey->points[r->answer];
    struct results_sample sample;

    results_sample_init(&sample, r->points[r->answer].costs, answer->n_runs);
    unsigned warnings = results_sample_warnings(&sample);

    results_sample_release(&sample);
    warnings &= ~(unsigned)(RESULTS_WARNING_FEW_FOR_P95 | RESULTS_WARNING_FEW_FOR_P99);
    if (r->question->goal.statistic.kind != SCENARIO_MEAN) {
        warnings &= ~(unsigned)(RESULTS_WARNING_SKEWED | RESULTS_WARNING_HEAVY_TAIL);
    }
    warnings |= answer->n_failover == 0 ? RESULTS_WARNING_NO_FAILURE : 0;
    warnings |= answer->outcomes.counts[MODEL_OUTCOME_HUNG] > 0 ? RESULTS_WARNING_CENSORED : 0;
    for (enum results_warning_id id = 0; id < RESULTS_WARNING_COUNT; id++) {
        if ((warnings & 1u << id) != 0) {
            results_text_format(lines, "%s\n", results_warning_sentence(id));
        }
    }
}

static void add_notes(const struct recommendation *r, struct document *document)
{
    const bool is_found = r->objective.point != SURVEY_NONE;
    struct results_text text = {0};

    add_goal(r, document);
    for (uint32_t b = 0; b < r->question->n_bounds; b++) {
        add_bound(r, b, document);
    }
    if (is_found) {
        describe_runner_up(r, &text);
    } else {
        describe_main_cause(&r->survey->points[r->answer], &text);
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_SHORTEST, is_found ? "Second" : "Cause", &text);
    describe_findings(r, &text);
    document_add_colored(document, DOCUMENT_NOTE, "Rules", RESULTS_YELLOW, &text);
    describe_warnings(r, &text);
    document_add_colored(document, DOCUMENT_NOTE, "Warning", RESULTS_YELLOW, &text);
}

// --- the influence of the axes -------------------------------------------------------------------

static void add_effects(const struct recommendation *r, struct document *document)
{
    const struct survey_axis *axes = r->survey->axes;
    const struct results_effect *effects = r->effects.effects;
    struct results_text text = {0};

    for (uint32_t i = 0;
         i < r->effects.n_effects && i < EFFECTS_MAX && effects[i].share >= SHARE_MIN; i++) {
        results_text_add(
            &text, i == 0 ? "Influence on the objective" TAB "Share of variance" TAB "p\n" : "");
        results_shown(&text, axes[effects[i].a].name);
        if (effects[i].b != RESULTS_NO_FACTOR) {
            results_text_add(&text, " with ");
            results_shown(&text, axes[effects[i].b].name);
        }
        results_text_format(&text, TAB "%.1f%%" TAB, 100 * effects[i].share);
        results_text_format(&text,
                            isnan(effects[i].p)   ? "-\n"
                            : effects[i].p < 1e-9 ? "<1e-9\n"
                                                  : "%.2g\n",
                            effects[i].p);
    }
    for (uint32_t a = 0; r->indices != NULL && a < r->survey->n_axes; a++) {
        results_text_add(&text, a == 0 ? "Influence on the objective" TAB
                                         "First-order Sobol index" TAB "Total\n"
                                       : "");
        results_shown(&text, axes[a].name);
        results_text_format(&text, TAB "%.2f" TAB "%.2f\n", r->indices[a].first,
                            r->indices[a].total);
    }
    document_add(document, DOCUMENT_TABLE, DOCUMENT_VERBOSE, "lrr", &text);
    if (r->too_large) {
        document_format(document, DOCUMENT_TEXT, DOCUMENT_VERBOSE,
                        "The influence of the axes is not analysed: %" PRIu32 " points with this "
                        "many values are too many for an analysis of variance.",
                        r->n_candidates);
    }
}

void recommend_print(const struct recommendation *r, struct results_page *page)
{
    struct document document = {0};

    if (r->study.objective == NULL) {
        study_document(&r->study, &document);
    } else {
        add_answer(r, &page->style, &document);
        add_notes(r, &document);
        study_add_evidence(&r->study, &document);
        add_effects(r, &document);
        study_add_command(&r->study, &document);
    }
    study_print(&r->study, &document, page);
    document_release(&document);
}
