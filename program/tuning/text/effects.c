// SPDX-License-Identifier: GPL-3.0-or-later
//
// What each axis of a sweep does: which has the largest effect, and why another has none.
#include <inttypes.h>
#include <math.h>
#include <sqlite3.h>
#include <string.h>

#include "database/grid/review.h"
#include "hazards/keys.h"
#include "hazards/timeouts.h"
#include "tuning/text/text.h"
#include "util/allocate.h"
#include "util/shown.h"

#define OBJECT_STORE "An object store such as S3 keeps events only once their stage ends"
#define NOTABLE_SHARE 0.25    // of the lost work
#define BALANCES_MAX 4u
#define BAD_RUNS GRID_METRICS // in place of a metric: the share of the runs that end badly

static double mean_of(const struct grid_point *point, enum grid_metric metric)
{
    if (metric == BAD_RUNS) {
        return run_outcomes_bad_share(&point->outcomes);
    }
    return point->all[metric].n > 0 ? point->all[metric].mean : 0;
}

// --- the ends of an axis -------------------------------------------------------------------------

struct span { // of one metric along one axis
    const struct grid *grid;
    uint32_t axis;
    enum grid_metric metric;
    const struct grid_point *low, *high; // NULL if there are no points
    uint32_t n_points;
};

static void extend(struct span *span, const struct grid_point *point)
{
    const double mean = mean_of(point, span->metric);

    if (span->n_points++ == 0) {
        span->low = span->high = point;
    }
    span->low = mean < mean_of(span->low, span->metric) ? point : span->low;
    span->high = mean >= mean_of(span->high, span->metric) ? point : span->high;
}

static bool is_on_line(const struct ranking *t, uint32_t axis, uint32_t point)
{
    return ranking_is_in_table(t, axis, point) && t->grid->points[point].values[axis] != GRID_NONE;
}

static struct span span_setting(const struct ranking *t, uint32_t axis, enum grid_metric metric,
                                bool has_rejected)
{
    struct span span = {.grid = t->grid, .axis = axis, .metric = metric};

    for (uint32_t i = 0; i < t->grid->n_points; i++) {
        if (is_on_line(t, axis, i) && (has_rejected || t->rows[i].rule == NULL)) {
            extend(&span, &t->grid->points[i]);
        }
    }
    return span;
}

// Conditions are compared at the current values, which every one of them has run.
static struct span span_condition(const struct selection *selection, uint32_t axis,
                                  enum grid_metric metric)
{
    const struct grid *whole = selection->grid;
    const struct ranking *t = &selection->rankings[selection->shown];
    const uint32_t own = t->grid->fixed != GRID_NONE ? t->grid->fixed : t->center;
    const struct grid_point *start =
        &whole->points[whole->conditions[selection->shown].points[own]];
    struct span span = {.grid = whole, .axis = axis, .metric = metric};

    for (const struct grid_point *p = whole->points; p < whole->points + whole->n_points; p++) {
        if (p->n_runs > 0 && p->values[axis] != GRID_NONE &&
            grid_distance(whole, start, p) == (p->values[axis] != start->values[axis])) {
            extend(&span, p);
        }
    }
    return span;
}

static double width_of(const struct span *span)
{
    return span->n_points > 1 ? mean_of(span->high, span->metric) - mean_of(span->low, span->metric)
                              : 0;
}

// --- the largest effect --------------------------------------------------------------------------

static bool is_clear(const struct selection *selection, const struct span *span)
{
    static const enum rating_measure measures[GRID_METRICS] = {[GRID_LOST_WORK] = RATING_LOST_WORK,
                                                               [GRID_DELAY] = RATING_DELAY,
                                                               [GRID_MAKESPAN] = RATING_DURATION,
                                                               [GRID_BYTES] = RATING_BYTES,
                                                               [GRID_REQUESTS] = RATING_REQUESTS};
    struct ranking t = selection->rankings[selection->shown];

    // The sentence counts accepted wrong output too.
    t.terms.accepted_causes = 0;
    const struct rating rating = ranking_rate(&t, span->low, span->high, 0);

    return span->metric == BAD_RUNS
               ? rating_is_clear(&rating, RATING_FAILED) || rating_is_clear(&rating, RATING_WRONG)
               : rating_is_clear(&rating, measures[span->metric]);
}

static struct span span_axis(const struct selection *selection, uint32_t axis,
                             enum grid_metric metric)
{
    const struct ranking *t = &selection->rankings[selection->shown];

    // The default sweep has rejected values that the user has not asked for.
    return selection->grid->axes[axis].is_condition ? span_condition(selection, axis, metric)
           : ranking_is_varied(&t->grid->axes[axis])
               ? span_setting(t, axis, metric, !t->grid->is_stepwise)
               : (struct span){0};
}

// Returns the number of axes that have several points. `widest` has none if no effect is clear.
static uint32_t find_widest(const struct selection *selection, enum grid_metric metric,
                            struct span *widest)
{
    uint32_t n_axes = 0;

    *widest = (struct span){0};
    for (uint32_t a = 0; a < selection->grid->n_axes; a++) {
        const struct span span = span_axis(selection, a, metric);

        n_axes += span.n_points > 1;
        if (width_of(&span) > width_of(widest) && is_clear(selection, &span)) {
            *widest = span;
        }
    }
    return n_axes;
}

static void describe_end(const struct selection *selection, const struct span *span,
                         const struct grid_point *point, struct util_text *text)
{
    const double mean = mean_of(point, span->metric);
    char words[UTIL_UNITS_SIZE];

    if (span->metric == BAD_RUNS) {
        util_text_format(text, "%" PRIu32 "/%" PRIu32, point->outcomes.bad, point->outcomes.runs);
    } else if (span->metric == GRID_BYTES) {
        util_text_add(text, util_size(words, (uint64_t)llround(mean)));
    } else if (span->metric == GRID_REQUESTS) {
        util_text_format(text, "%.0f", mean);
    } else {
        sentence_add_mean(selection->grid, point, span->metric, true, text);
    }
    util_text_add(text, " with ");
    util_shown(text, grid_value(&span->grid->axes[span->axis], point->values[span->axis], words));
}

static const struct {
    enum grid_metric metric;
    const char *name;
} effects[] = {{GRID_MAKESPAN, "duration"},       {GRID_LOST_WORK, "lost work"},
               {BAD_RUNS, "runs that end badly"}, {GRID_DELAY, "delay"},
               {GRID_BYTES, "bytes written"},     {GRID_REQUESTS, "requests"}};
#define EFFECTS (sizeof(effects) / sizeof(effects[0]))

// Where whole durations are compared, they come first, and the delays say nothing.
static bool is_compared(const struct selection *selection, size_t effect)
{
    const bool has_durations = selection->rankings[selection->shown].terms.compares_durations;

    return effects[effect].metric != (has_durations ? GRID_DELAY : GRID_MAKESPAN);
}

static void describe_span(const struct selection *selection, const struct span *span,
                          const char *name, struct util_text *text)
{
    util_text_format(text, "the %s from ", name);
    describe_end(selection, span, span->low, text);
    util_text_add(text, " to ");
    describe_end(selection, span, span->high, text);
}

// Returns the index of the first effect that some axis clearly has, or EFFECTS.
static size_t find_largest(const struct selection *selection, struct span *span, uint32_t *n_axes)
{
    size_t i = 0;

    for (; i < EFFECTS; i++) {
        if (!is_compared(selection, i)) {
            continue;
        }
        *n_axes = find_widest(selection, effects[i].metric, span);
        if (span->n_points > 0) {
            break;
        }
    }
    return i;
}

// The table shows the lowest value's gain, so the sentence must say why that was not enough.
static void describe_kept_value(const struct ranking *t, const struct span *span, const char *name,
                                struct util_text *text)
{
    const struct grid_axis *axis = &t->grid->axes[span->axis];
    const uint32_t winner = t->winners[span->axis];
    const struct grid_point *kept = &t->grid->points[winner != GRID_NONE ? winner : t->center];
    const struct ranking_row row = t->rows[span->low - t->grid->points];
    const double percent = -ranking_compare(kept, span->low, span->metric).change.value;
    char words[UTIL_UNITS_SIZE];

    util_text_add(text, percent >= 1 ? ", but stays at " : ", but no value is better than ");
    util_shown(text, grid_value(axis, kept->values[span->axis], words));
    if (percent >= 1) {
        util_text_add(text, ". Against that, ");
        util_shown(text, grid_value(axis, span->low->values[span->axis], words));
        util_text_format(text, " cuts the %s by %.0f%%, but ", name, percent);
        if (choice_rules_out(row.step)) {
            ranking_describe_reason(span->low, row, text);
        } else {
            util_text_add(text, "is not clearly better overall");
        }
    }
}

// The next sentence names only the values that the best row changes.
static void describe_largest_setting(const struct ranking *t, const struct span *span,
                                     const char *name, struct util_text *text)
{
    const struct grid *grid = t->grid;

    util_shown(text, grid_axis_title(&grid->axes[span->axis]));
    util_text_add(text, " has the largest effect");
    if (t->center != grid->fixed && grid->points[t->center].values[span->axis] ==
                                        grid->points[grid->fixed].values[span->axis]) {
        describe_kept_value(t, span, name, text);
    }
    util_text_add(text, ". ");
}

void selection_describe_effect(const struct selection *selection, struct util_text *text)
{
    struct span span;
    uint32_t n_axes = 0;
    const size_t first = is_compared(selection, 0) ? 0 : 1;
    const size_t i = find_largest(selection, &span, &n_axes);

    if (i > first && n_axes > 0) {
        util_text_format(text, "No swept value clearly changes the %s. ", effects[first].name);
    }
    if (i == EFFECTS) {
        return;
    }
    const struct grid_axis *axis = &span.grid->axes[span.axis];
    const bool is_largest = n_axes > 1 && i == first;

    // The ends of a setting's range say little. Its best value is compared with the current one.
    if (!axis->is_condition && span.grid->fixed != GRID_NONE) {
        if (is_largest) {
            describe_largest_setting(&selection->rankings[selection->shown], &span, effects[i].name,
                                     text);
        }
        return;
    }
    util_text_add(text, selection->grid->has_fixes ? "With the fixes, " : "");
    util_shown(text, grid_axis_title(axis));
    util_text_add(text, is_largest ? " has the largest effect: it changes " : " changes ");
    describe_span(selection, &span, effects[i].name, text);
    util_text_add(text, ". ");
}

// --- the other axes, and the price of less lost work ---------------------------------------------

// Names the axis's first clear effect on the runs, and its first on the I/O.
static void describe_other_axis(const struct selection *selection, uint32_t axis,
                                struct util_text *text)
{
    bool is_named[2] = {false, false};

    for (size_t i = 0; i < EFFECTS; i++) {
        const struct span span = span_axis(selection, axis, effects[i].metric);
        const bool is_io = span.metric == GRID_BYTES || span.metric == GRID_REQUESTS;

        if (!is_named[is_io] && is_compared(selection, i) && width_of(&span) > 0 &&
            is_clear(selection, &span)) {
            util_shown(text, is_named[0] ? "" : grid_axis_title(&span.grid->axes[axis]));
            util_text_add(text, is_named[0] ? ", and " : " changes ");
            describe_span(selection, &span, effects[i].name, text);
            is_named[is_io] = true;
        }
    }
    util_text_add(text, is_named[0] || is_named[1] ? ".\n" : "");
}

// In a stepwise sweep, a row has lost to the winner of its step.
static uint32_t find_winner(const struct ranking *t, uint32_t point)
{
    for (uint32_t a = 0; t->grid->is_stepwise && a < t->grid->n_axes; a++) {
        if (t->winners[a] != GRID_NONE && t->centers[a] != point && is_on_line(t, a, point)) {
            return t->winners[a];
        }
    }
    return t->best;
}

// Appends a line if a row loses less work than the one that has won. Returns whether it does.
static bool describe_balance(const struct ranking *t, uint32_t index, struct util_text *text)
{
    static const struct {
        enum grid_metric metric;
        const char *verb, *object;
    } prices[] = {{GRID_BYTES, "writes", ""},
                  {GRID_REQUESTS, "makes", " requests"},
                  {GRID_DELAY, "has", " delay"}};
    const struct grid_point *point = &t->grid->points[index];
    const struct grid_point *best = &t->grid->points[find_winner(t, index)];
    const struct claim gain = ranking_compare(best, point, GRID_LOST_WORK);

    if (gain.state == CLAIM_UNKNOWN || !(gain.change.value <= -1)) {
        return false;
    }
    ranking_describe_values(t->grid, point, best, " ", text);
    util_text_format(text, " saves %.0f%% of the lost work, but ", -gain.change.value);
    for (size_t i = 0; i < sizeof(prices) / sizeof(prices[0]); i++) {
        const struct claim price = ranking_compare(best, point, prices[i].metric);

        if (price.state == CLAIM_WORSE && isfinite(price.change.value)) {
            util_text_format(text, "%s %.0f%% more%s.\n", prices[i].verb, price.change.value,
                             prices[i].object);
            return true;
        }
    }
    util_text_add(text, gain.state == CLAIM_BETTER ? "is not clearly better overall.\n"
                                                   : "that is no clear gain.\n");
    return true;
}

static void add_balances(const struct ranking *t, struct document *document)
{
    struct util_text text = {0};

    for (uint32_t i = 0, n = 0; i < t->grid->n_points && n < BALANCES_MAX; i++) {
        const enum choice_step step = t->rows[i].step;

        if (step != CHOICE_NOT_COMPARED && step != CHOICE_CHOSEN &&
            !ranking_says_avoid(t, &t->grid->points[i], t->rows[i]) &&
            ranking_is_in_grid(t->grid, i)) {
            n += describe_balance(t, i, &text);
        }
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, "Balance", &text);
}

void selection_add_other_effects(const struct selection *selection, struct document *document)
{
    const struct ranking *t = &selection->rankings[selection->shown];
    struct util_text text = {0};
    struct span largest;
    uint32_t n_axes = 0;

    if (t->gap != RANKING_NO_GAP || t->best == GRID_NONE || selection->comparison.grid != NULL ||
        find_largest(selection, &largest, &n_axes) == EFFECTS) {
        return;
    }
    for (uint32_t a = 0; !t->grid->is_stepwise && a < selection->grid->n_axes; a++) {
        if (a != largest.axis &&
            (selection->grid->axes[a].is_condition || !ranking_is_varied(&t->grid->axes[a]) ||
             ranking_axis_effect(t, a) != AXIS_FLAT)) {
            describe_other_axis(selection, a, &text);
        }
    }
    document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, "Effect", &text);
    if (selection->n_with_runs == 1 && !t->terms.compares_durations &&
        selection->objective == NULL) {
        add_balances(t, document);
    }
}

// --- a flat setting ------------------------------------------------------------------------------

static bool is_flat(const struct ranking *t, uint32_t axis, enum grid_metric metric)
{
    const struct span span = span_setting(t, axis, metric, true);

    return span.n_points > 1 &&
           width_of(&span) <= STATS_CLEAR_SHARE * fabs(mean_of(span.low, metric));
}

enum axis_effect ranking_axis_effect(const struct ranking *t, uint32_t axis)
{
    for (uint32_t i = 0; i < t->grid->n_points; i++) {
        if (is_on_line(t, axis, i)) {
            const struct grid *paired = t->grid->points[i].has_fewer_runs && t->grid->first != NULL
                                            ? t->grid->first
                                            : t->grid;
            const struct choice_cell center = ranking_count(&paired->points[t->centers[axis]]);
            const struct choice_cell cell = ranking_count(&paired->points[i]);

            if (cell.failed != center.failed || cell.wrong != center.wrong) {
                return AXIS_MATTERS;
            }
        }
    }
    // A few runs can agree by chance.
    if (t->gap == RANKING_INCOMPLETE || t->gap == RANKING_FEW_RUNS || t->gap == RANKING_FEW_HITS ||
        !is_flat(t, axis, GRID_LOST_WORK) || !is_flat(t, axis, GRID_DELAY) ||
        (t->terms.compares_durations && !is_flat(t, axis, GRID_MAKESPAN))) {
        return AXIS_MATTERS;
    }
    return is_flat(t, axis, GRID_BYTES) && is_flat(t, axis, GRID_REQUESTS) ? AXIS_FLAT
                                                                           : AXIS_CHANGES_IO;
}

// The largest share of one group of causes in the lost work of the axis's points.
static double find_share(const struct ranking *t, uint32_t axis, enum loss_group group)
{
    double largest = 0;

    for (uint32_t i = 0; i < t->grid->n_points; i++) {
        const struct grid_point *point = &t->grid->points[i];

        if (is_on_line(t, axis, i)) {
            largest = fmax(largest,
                           loss_group_ns(point, group) / fmax(1, mean_of(point, GRID_LOST_WORK)));
        }
    }
    return largest;
}

static void explain_log_setting(const struct ranking *t, uint32_t axis, bool has_object_store,
                                struct util_text *text)
{
    const bool is_pause = strcmp(t->grid->axes[axis].key, KEY_MIN_PAUSE) == 0;
    const double share = find_share(t, axis, is_pause ? LOSS_AFTER_SNAPSHOT : LOSS_NOT_STORED);

    if (t->gap == RANKING_NO_LOG) {
        util_text_add(text, "no event log is read");
    } else if (has_object_store) {
        util_text_add(text, "this storage keeps events only when a stage ends");
    } else if (share <= STATS_CLEAR_SHARE) {
        util_text_format(text, "at most %.0f%% of the lost work %s", fmax(1, ceil(100 * share)),
                         is_pause ? "had finished after the last snapshot"
                                  : "was waiting to be stored");
    } else {
        util_text_add(text, is_pause ? "the snapshots save the same work at each of them"
                                     : "the events are stored at about the same times");
    }
}

static void explain_flat(const struct ranking *t, uint32_t a, bool has_object_store,
                         struct util_text *text)
{
    const struct grid_axis *axis = &t->grid->axes[a];
    const struct hazard_timeout_sides sides = hazard_timeout_sides(axis->key);
    const enum scenario_failure_type other = sides.harmed_if_longer != t->setup.failure
                                                 ? sides.harmed_if_longer
                                                 : sides.harmed_if_shorter;
    const struct choice_cell center = ranking_count(&t->grid->points[t->centers[a]]);

    if (axis->unused != NULL) {
        util_text_add(text, "this cluster does not use the option");
    } else if (center.failed == center.runs && t->gap != RANKING_NO_LOG) {
        util_text_add(text, "every run fails anyway");
    } else if (axis->is_log_setting) {
        explain_log_setting(t, a, has_object_store, text);
    } else if (other != SCENARIO_FAILURE_NONE) {
        util_text_format(text, "it matters mainly after %s (--failure %s)",
                         scenario_failure_info(other)->phrase, scenario_failure_info(other)->word);
    } else if (t->setup.n_faults == 0) {
        util_text_add(text, "a run without a failure hardly depends on it");
    } else {
        util_text_add(text, "the failure of these runs hardly depends on it");
    }
}

static void describe_flat(const struct ranking *t, uint32_t a, bool has_object_store,
                          struct util_text *text)
{
    const struct grid_axis *axis = &t->grid->axes[a];
    const enum axis_effect effect = ranking_axis_effect(t, a);
    char value[UTIL_UNITS_SIZE];

    if (effect == AXIS_MATTERS) {
        return;
    }
    util_shown(text, grid_axis_title(axis));
    if (axis->numeric) {
        // The row without the fixes can have a value that no compared row has.
        uint32_t first = axis->n_values - 1;
        uint32_t last = 0;

        for (uint32_t i = 0; i < t->grid->n_points; i++) {
            const uint32_t own = t->grid->points[i].values[a];

            first = is_on_line(t, a, i) && own < first ? own : first;
            last = is_on_line(t, a, i) && own > last ? own : last;
        }
        util_text_add(text, " from ");
        util_shown(text, grid_value(axis, first, value));
        util_text_add(text, " to ");
        util_shown(text, grid_value(axis, last, value));
    }
    util_text_format(text, " changes %s, because ",
                     effect == AXIS_FLAT ? "neither lost work nor I/O" : "only the I/O");
    explain_flat(t, a, has_object_store, text);
    util_text_add(text, ".\n");
}

// The share of the lost work that an object store had not yet kept, or 0 if that is small.
static double find_unstored_share(const struct ranking *t)
{
    const struct grid_point *center = &t->grid->points[t->center];
    const double share =
        loss_group_ns(center, LOSS_NOT_STORED) / fmax(1, mean_of(center, GRID_LOST_WORK));
    struct grid_review review;

    if (share < NOTABLE_SHARE) {
        return 0;
    }
    const int code = grid_review_init(&review, t->grid, center);

    if (code != SQLITE_OK) {
        util_fatal(sqlite3_errstr(code));
    }
    const bool is_object_store =
        review.restored && review.scenario.config.storage.durable_at == RECOUP_DURABLE_AT_CLOSE;

    grid_review_release(&review);
    return is_object_store ? share : 0;
}

void ranking_describe_object_store(const struct ranking *t, struct util_text *text)
{
    if (ranking_varies_log(t->grid) && find_unstored_share(t) > 0) {
        util_text_add(text, OBJECT_STORE ", which no pause or flush interval changes. To lose less "
                                         "work, move high-availability.storageDir to HDFS.");
    }
}

void selection_explain_conditions(const struct selection *selection, struct document *document)
{
    for (uint32_t c = 0; c < selection->grid->n_conditions; c++) {
        const double share =
            selection_has_runs(selection, c) ? find_unstored_share(&selection->rankings[c]) : 0;
        struct util_text text = {0};

        if (share > 0) {
            util_text_add(&text, OBJECT_STORE ". With ");
            util_shown(&text, selection->grid->conditions[c].label);
            util_text_format(&text, ", %.0f%% of the lost work was not yet stored.", 100 * share);
            document_add(document, DOCUMENT_NOTE, DOCUMENT_ALWAYS, "Storage", &text);
            return;
        }
    }
}

void ranking_add_explanations(const struct ranking *t, enum document_level level,
                              struct document *document)
{
    struct util_text storage = {0};
    struct util_text groups = {0};
    struct util_text text = {0};

    ranking_describe_object_store(t, &storage);
    for (uint32_t a = 0; a < t->grid->n_axes; a++) {
        if (ranking_is_varied(&t->grid->axes[a])) {
            describe_flat(t, a, storage.size > 0, &text);
        }
    }
    document_add(document, DOCUMENT_NOTE, level, "Flat", &text);
    loss_describe_groups(&t->grid->points[t->center], &groups);
    if (groups.size > 0) {
        util_text_format(&text, "%s%s",
                         t->center == t->best          ? "In the best configuration, "
                         : t->center == t->grid->fixed ? "With the current values, "
                                                       : "",
                         util_text_string(&groups));
    }
    util_text_release(&groups);
    document_add(document, DOCUMENT_NOTE, level, "Lost", &text);
    document_add(document, DOCUMENT_NOTE, level, "Storage", &storage);
}
