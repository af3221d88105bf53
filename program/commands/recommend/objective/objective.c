// SPDX-License-Identifier: GPL-3.0-or-later
//
// What an objective adds to the sweep's screen: its answer, a column, and the influence of the
// axes.
#include <inttypes.h>
#include <math.h>
#include <stdio.h>

#include "commands/recommend/objective/parts.h"
#include "database/grid/review.h"
#include "experiment/run/loss_causes.h"
#include "experiment/statistics/warnings.h"
#include "loader/options.h"
#include "tuning/text/text.h"
#include "util/shown.h"
#include "util/units.h"

#define TAB DOCUMENT_CELL
#define EFFECTS_MAX 6u
#define SHARE_MIN 0.0005 // of the variance; below it would read 0.0%

static enum model_quantity goal_quantity(const struct recommend_goal *goal)
{
    return goal->priced ? MODEL_QUANTITY_PRICE : goal->terms[0].metric->quantity;
}

// Only a count is shown with fractions of its stored unit.
static struct util_estimate amount(enum model_quantity quantity, double value)
{
    struct util_estimate words;
    char text[UTIL_UNITS_SIZE];

    value = quantity == MODEL_QUANTITY_COUNT ? value : round(value);
    (void)snprintf(words.text, sizeof(words.text), "%s", util_quantity(text, quantity, value));
    return words;
}

// Appends a value with its interval, as in "7 s (95% CI 5 s to 9 s)".
static void describe_estimate(enum model_quantity quantity, double value,
                              struct stats_interval interval, struct util_text *text)
{
    util_text_add(text, amount(quantity, value).text);
    if (isfinite(interval.low) && isfinite(interval.high)) {
        util_text_format(text, " (95%% CI %s to %s)", amount(quantity, interval.low).text,
                         amount(quantity, interval.high).text);
    } else if (isfinite(interval.low)) {
        util_text_format(text, " (95%% CI at least %s)", amount(quantity, interval.low).text);
    } else if (isfinite(interval.high)) {
        util_text_format(text, " (95%% CI at most %s)", amount(quantity, interval.high).text);
    } else {
        util_text_add(text, " (no interval)");
    }
}

void recommend_make_column(struct recommendation *r)
{
    const char *shown = "lost-work|delay|effective-delay|io-event-store-bytes|io-server-requests";
    const struct recommend_goal *goal = &r->question->goal;
    const struct util_unit work_unit = sweep_find_unit(r->grid, GRID_LOST_WORK);

    if (!goal->priced && goal->statistic.kind == SCENARIO_MEAN &&
        scenario_choice_index(shown, goal->terms[0].metric->name, false) >= 0) {
        return;
    }
    const char **cells = recommend_alloc(r, r->grid->n_points, sizeof(*cells));

    for (uint32_t i = 0; i < r->n_candidates; i++) {
        struct util_estimate *cell = recommend_alloc(r, 1, sizeof(*cell));
        const double value = r->points[r->candidates[i]].goal.value;

        *cell = goal_quantity(goal) == MODEL_QUANTITY_SLOT_TIME
                    ? util_estimate_in(NULL, work_unit, value, STATS_UNKNOWN)
                    : amount(goal_quantity(goal), value);
        cells[r->candidates[i]] = cell->text;
    }
    r->objective.name = goal->text;
    r->objective.cells = cells;
}

// --- the answer ----------------------------------------------------------------------------------

// The screen has other sentences for a missed bound and for runs that end badly.
static bool fails_by_objection(const struct recommendation *r)
{
    const struct recommend_point *point = &r->points[r->answer];

    return point->objection != NULL &&
           (point->rule != NULL ||
            (point->excess <= 0 && !ranking_has_bad_runs(r->grid, &r->grid->points[r->answer])));
}

static const char *introduce_answer(const struct recommendation *r)
{
    bool has_any_within = false;

    if (r->objective.point != GRID_NONE) {
        return selection_status(&r->selection) != RANKING_NONE
                   ? "Recommended"
                   : "Best in these runs, but not recommended";
    }
    if (fails_by_objection(r)) {
        return "No setting can be recommended. The closest is";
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
static void describe_selected_condition(const struct recommendation *r, struct util_text *text)
{
    util_text_add(text, "The objective also selected a condition: ");
    util_shown(text, r->grid->conditions[r->selection.shown].label);
    util_text_add(text, ". The result holds only there.");
    if (r->selection.has_choice) {
        util_text_add(text, " For one setting under all conditions, use --across ");
        for (uint32_t a = 0, n = 0; a < r->opened.n_axes; a++) {
            if (r->opened.axes[a].is_condition) {
                util_text_add(text, n++ > 0 ? "," : "");
                util_shown(text, r->opened.axes[a].name);
            }
        }
        util_text_char(text, '.');
    }
}

static void add_answer(const struct recommendation *r, const struct util_style *style,
                       struct document *document)
{
    const struct grid_point *answer = &r->grid->points[r->answer];
    const enum ranking_gap gap = r->selection.rankings[r->selection.shown].gap;
    struct util_text text = {0};

    if (gap != RANKING_NO_GAP && gap != RANKING_ALL_DROPPED) {
        selection_describe_answer(&r->selection, &text);
        util_text_char(&text, '\n');
    }
    util_text_format(&text, "%s: ", introduce_answer(r));
    util_shown(&text, recommend_label(answer));
    if (fails_by_objection(r)) {
        util_text_add(&text, "\nIt is ruled out: ");
        util_shown(&text, r->points[r->answer].objection);
        util_text_char(&text, '.');
    }
    document_add(document, DOCUMENT_ANSWER, DOCUMENT_ALWAYS, NULL, &text);
    if (r->selects_condition && r->objective.point != GRID_NONE) {
        describe_selected_condition(r, &text);
        document_add(document, DOCUMENT_WARNING, DOCUMENT_ALWAYS, NULL, &text);
    }
    grid_describe(answer, style, &text);
    util_text_format(&text, " The JobManager failed in %" PRIu32 " of %" PRIu32 " runs.",
                     recommend_count_failovers(answer), ranking_count(answer).runs);
    document_add_colored(document, DOCUMENT_TEXT, NULL,
                         answer->outcomes.bad > 0 ? UTIL_RED : UTIL_PLAIN, &text);
}

// Ends the sentence on a goal or a bound, and adds what limits it.
static void describe_limits(const struct recommendation *r, enum model_quantity quantity,
                            struct scenario_statistic statistic,
                            const struct recommend_measured *measured, struct util_text *text)
{
    const uint64_t needed = statistic.kind == SCENARIO_QUANTILE
                                ? stats_quantile_runs_needed(statistic.share, STATS_CONFIDENCE)
                                : 0;

    util_text_char(text, '.');
    if (r->question->across != NULL) {
        util_text_add(text, " It is highest for ");
        util_shown(text, r->opened.conditions[measured->worst->condition].label);
        util_text_format(text, ", with %s.", amount(quantity, measured->worst_value).text);
    }
    if (r->grid->points[r->answer].n_runs < needed) {
        util_text_format(text,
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
    struct util_text text = {0};

    util_text_format(&text, "%s%s: ", goal->text,
                     is_averaged ? ", averaged over the conditions" : "");
    describe_estimate(goal_quantity(goal), measured->value, measured->interval, &text);
    describe_limits(r, goal_quantity(goal), goal->statistic, measured, &text);
    for (uint32_t i = 0; i < goal->n_terms; i++) {
        if (!grid_measures(&r->grid->points[r->answer], goal->terms[i].metric)) {
            util_text_format(
                &text,
                " %s was not measured and counts as 0, because " SCENARIO_UNMEASURED_REASON ".",
                goal->terms[i].metric->name);
        }
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, "Goal", &text);
}

static void add_bound(const struct recommendation *r, uint32_t index, struct document *document)
{
    const struct recommend_bound *bound = &r->question->bounds[index];
    const struct recommend_measured *measured = &r->points[r->answer].bounds[index];
    const enum model_quantity quantity = bound->metric->quantity;
    const bool meets = measured->value <= (double)bound->limit;
    struct util_text text = {0};

    util_text_format(&text, "%s: ", bound->text);
    if (!grid_measures(&r->grid->points[r->answer], bound->metric)) {
        util_text_add(&text, "not tested, because " SCENARIO_UNMEASURED_REASON ".");
        document_add_colored(document, DOCUMENT_NOTE, "Bound", UTIL_YELLOW, &text);
        return;
    }
    describe_estimate(quantity, measured->value, measured->interval, &text);
    util_text_format(&text, "; %s %s", meets ? "at most" : "more than",
                     amount(quantity, (double)bound->limit).text);
    describe_limits(r, quantity, bound->statistic, measured, &text);
    document_add_colored(document, DOCUMENT_NOTE, "Bound", meets ? UTIL_PLAIN : UTIL_RED, &text);
}

static void describe_runner_up(const struct recommendation *r, struct util_text *text)
{
    const struct stats_difference *d = &r->difference.goal;
    const enum claim_state state = r->difference.claim.state;
    const bool is_open = state == CLAIM_SAME || state == CLAIM_UNCLEAR;

    if (r->runner_up == GRID_NONE) {
        util_text_add(text, "None. No other configuration meets the requirements.");
        return;
    }
    util_shown(text, recommend_label(&r->grid->points[r->runner_up]));
    util_text_add(text, ". Difference from the selected configuration: ");
    if (r->difference.lacks_common_runs) {
        util_text_add(text, "too few common runs.");
        return;
    }
    util_text_add(text, d->mean > 0 ? "+" : "");
    describe_estimate(goal_quantity(&r->question->goal), d->mean, d->interval, text);
    if (is_open && !d->clear && (d->interval.low > 0 || d->interval.high < 0)) {
        util_text_format(text, ": measurable, but under the %.0f%% threshold",
                         100 * STATS_CLEAR_SHARE);
    } else if (is_open && !isnan(d->interval.low)) {
        util_text_add(text, ": not a clear difference");
    }
    util_text_char(text, '.');
}

// If no point qualifies, the largest cause of lost work is the likely obstacle.
static void describe_main_cause(const struct grid_point *point, struct util_text *text)
{
    enum model_cause largest = 0;
    double lost_ns = 0;

    for (enum model_cause cause = 0; cause < MODEL_CAUSE_COUNT; cause++) {
        largest = point->causes[cause] > point->causes[largest] ? cause : largest;
        lost_ns += point->causes[cause];
    }
    if (lost_ns > 0) {
        util_text_format(text, "%s: %.0f%% of its lost work was %s.", model_cause_name(largest),
                         100 * point->causes[largest] / lost_ns, run_loss_phrase(largest));
    }
}

// A setting that is cheap because it loses data is not a good one, so the user must see it.
static void describe_findings(const struct recommendation *r, struct util_text *lines)
{
    const struct grid_point *answer = &r->grid->points[r->answer];

    grid_describe_flags(r->grid, answer, lines);
    for (uint32_t m = 0; answer->n_violations > 0 && m < answer->n_members; m++) {
        if (answer->members[m]->violations == answer->violations) {
            answer = answer->members[m];
            util_text_format(lines, "Most are in %s:\n",
                             r->opened.conditions[answer->condition].label);
        }
    }
    grid_describe_violations(&r->opened, answer, lines);
}

// describe_limits() warns of the quantiles that the question asks for. The others do not count.
static void describe_warnings(const struct recommendation *r, struct util_text *lines)
{
    const struct grid_point *answer = &r->grid->points[r->answer];
    struct stats_sample sample;

    stats_sample_init(&sample, r->points[r->answer].costs, answer->n_runs);
    unsigned warnings = stats_sample_warnings(&sample);

    stats_sample_release(&sample);
    warnings &= ~(unsigned)(STATS_WARNING_FEW_FOR_P95 | STATS_WARNING_FEW_FOR_P99);
    if (r->question->goal.statistic.kind != SCENARIO_MEAN) {
        warnings &= ~(unsigned)(STATS_WARNING_SKEWED | STATS_WARNING_HEAVY_TAIL);
    }
    warnings |= answer->n_failover == 0 ? STATS_WARNING_NO_FAILURE : 0;
    warnings |= answer->outcomes.counts[MODEL_OUTCOME_HUNG] > 0 ? STATS_WARNING_CENSORED : 0;
    for (enum stats_warning_id id = 0; id < STATS_WARNING_COUNT; id++) {
        if ((warnings & 1u << id) != 0) {
            util_text_format(lines, "%s\n", stats_warning_sentence(id));
        }
    }
}

static void add_notes(const struct recommendation *r, struct document *document)
{
    const bool is_found = r->objective.point != GRID_NONE;
    struct util_text text = {0};

    add_goal(r, document);
    for (uint32_t b = 0; b < r->question->n_bounds; b++) {
        add_bound(r, b, document);
    }
    if (is_found) {
        describe_runner_up(r, &text);
    } else {
        describe_main_cause(&r->grid->points[r->answer], &text);
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, is_found ? "Second" : "Cause", &text);
    describe_findings(r, &text);
    document_add_colored(document, DOCUMENT_NOTE, "Rules", UTIL_YELLOW, &text);
    describe_warnings(r, &text);
    document_add_colored(document, DOCUMENT_NOTE, "Warning", UTIL_YELLOW, &text);
}

// --- the influence of the axes -------------------------------------------------------------------

static void add_effects(const struct recommendation *r, struct document *document)
{
    const struct grid_axis *axes = r->grid->axes;
    const struct stats_effect *effects = r->effects.effects;
    struct util_text text = {0};

    for (uint32_t i = 0;
         i < r->effects.n_effects && i < EFFECTS_MAX && effects[i].share >= SHARE_MIN; i++) {
        util_text_add(&text,
                      i == 0 ? "Influence on the objective" TAB "Share of variance" TAB "p\n" : "");
        util_shown(&text, axes[effects[i].a].name);
        if (effects[i].b != STATS_NO_FACTOR) {
            util_text_add(&text, " with ");
            util_shown(&text, axes[effects[i].b].name);
        }
        util_text_format(&text, TAB "%.1f%%" TAB, 100 * effects[i].share);
        util_text_format(&text,
                         isnan(effects[i].p)   ? "-\n"
                         : effects[i].p < 1e-9 ? "<1e-9\n"
                                               : "%.2g\n",
                         effects[i].p);
    }
    for (uint32_t a = 0; r->indices != NULL && a < r->grid->n_axes; a++) {
        util_text_add(&text, a == 0 ? "Influence on the objective" TAB "First-order Sobol index" TAB
                                      "Total\n"
                                    : "");
        util_shown(&text, axes[a].name);
        util_text_format(&text, TAB "%.2f" TAB "%.2f\n", r->indices[a].first, r->indices[a].total);
    }
    document_add(document, DOCUMENT_TABLE, DOCUMENT_VERBOSE, "lrr", &text);
    if (r->too_large) {
        document_format(
            document, DOCUMENT_TEXT, DOCUMENT_VERBOSE,
            "The influence of the axes is not analysed: %" PRIu32
            " configurations with this many values are too many for an analysis of variance.",
            r->n_candidates);
    }
}

void recommend_print(const struct recommendation *r, struct util_page *page)
{
    struct document document = {0};

    if (r->selection.objective == NULL) {
        selection_document(&r->selection, &document);
    } else {
        add_answer(r, &page->style, &document);
        add_notes(r, &document);
        selection_add_evidence(&r->selection, &document);
        add_effects(r, &document);
        selection_add_command(&r->selection, &document);
    }
    document_print(&document, page);
    document_release(&document);
}
