// SPDX-License-Identifier: GPL-3.0-or-later
//
// The words for one point of a sweep.
#include <math.h>

#include "hazards/heap.h"
#include "tuning/text/text.h"
#include "util/shown.h"

// --- lost work -----------------------------------------------------------------------------------

static enum loss_group group_of(enum model_cause cause)
{
    return cause == MODEL_CAUSE_RUNNING_AT_CRASH  ? LOSS_RUNNING
           : cause == MODEL_CAUSE_NOT_SNAPSHOTTED ? LOSS_AFTER_SNAPSHOT
           : cause == MODEL_CAUSE_NOT_RECORDED    ? LOSS_NOT_STORED
           : cause == MODEL_CAUSE_SPECULATION     ? LOSS_SPECULATION
                                                  : LOSS_RESTARTS;
}

double loss_group_ns(const struct grid_point *point, enum loss_group group)
{
    double sum_ns = 0;

    for (enum model_cause cause = 0; cause < MODEL_CAUSE_COUNT; cause++) {
        sum_ns += group_of(cause) == group ? point->causes[cause] : 0;
    }
    return sum_ns;
}

void loss_describe_groups(const struct grid_point *point, struct util_text *text)
{
    static const char *const phrases[LOSS_GROUPS] = {
        "was still running", "had finished after the last snapshot",
        "had finished, but was not yet stored", "is due to failures and restarts",
        "was in cancelled speculative attempts"};
    const double all_ns = point->all[GRID_LOST_WORK].mean;
    bool is_first = true;

    for (enum loss_group group = 0; point->n_runs > 0 && all_ns > 0 && group < LOSS_GROUPS;
         group++) {
        const double percent = 100 * loss_group_ns(point, group) / all_ns;

        if (percent >= 5) {
            util_text_format(text, is_first ? "%.0f%% of the lost work %s" : "; %.0f%% %s", percent,
                             phrases[group]);
            is_first = false;
        }
    }
    util_text_add(text, is_first ? "" : ".");
}

// --- verdicts ------------------------------------------------------------------------------------

const char *ranking_verdict_name(struct ranking_row row, bool is_recommended)
{
    return is_recommended ? "recommended" : choice_step_name(row.step);
}

void ranking_describe_reason(const struct grid_point *point, struct ranking_row row,
                             struct util_text *text)
{
    if (row.rule == NULL && row.step == CHOICE_EXCEEDS_BOUND && point->outcomes.bad > 0) {
        util_text_add(text, "it misses a bound, or has runs that end badly");
    } else if (row.rule == NULL) {
        util_text_add(text, choice_step_reason(row.step));
    } else if (row.rule == hazard_find("HEAP")) {
        util_text_format(
            text, "it needs %s, which leaves too little to spare (HEAP)",
            hazard_heap_words(grid_heap_need_bytes(point), point->heap_stated_bytes).text);
        util_text_add(text, point->heap_stated_bytes == 0
                                ? "; jobmanager.memory.heap.size states your heap"
                                : "");
    } else if (row.rule == hazard_find("TIMEOUTS")) {
        util_text_add(text, "a pause of a process could outlast it (TIMEOUTS); --longest-pause "
                            "states your longest pause");
    } else {
        util_text_format(text, "%s (%s)", row.rule->title, row.rule->name);
    }
}

bool ranking_says_avoid(const struct ranking *t, const struct grid_point *point,
                        struct ranking_row row)
{
    // The choice drops a row for a difference that may be chance. That is no reason to warn of it.
    if (t->best != GRID_NONE && !t->grid->has_earlier_rule &&
        (row.step == CHOICE_MORE_WRONG_OUTPUT || row.step == CHOICE_MORE_FAILURES)) {
        const struct rating rating =
            ranking_rate(t, &t->grid->points[t->best], point, RATING_OUTCOMES);

        return rating.overall == CLAIM_WORSE;
    }
    return row.step == CHOICE_REJECTED ||
           (row.step >= CHOICE_ADDS_WRONG_OUTPUT && choice_rules_out(row.step));
}

// --- values and changes --------------------------------------------------------------------------

static bool differs(const struct grid *grid, const struct grid_point *point,
                    const struct grid_point *from, uint32_t axis)
{
    return ranking_is_set(grid, point, axis) &&
           (from == NULL || from->values[axis] != point->values[axis]);
}

void ranking_describe_values(const struct grid *grid, const struct grid_point *point,
                             const struct grid_point *from, const char *relation,
                             struct util_text *text)
{
    uint32_t left = 0;

    for (uint32_t a = 0; a < grid->n_axes; a++) {
        left += differs(grid, point, from, a);
    }
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        char value[UTIL_UNITS_SIZE];

        if (differs(grid, point, from, a)) {
            util_shown(text, grid_axis_title(&grid->axes[a]));
            util_text_add(text, relation);
            util_shown(text, grid_value(&grid->axes[a], point->values[a], value));
            left--;
            util_text_add(text, left > 1 ? ", " : left == 1 ? " and " : "");
        }
    }
}

// Without a sign for zero, which would suggest a direction.
static void add_percent(double percent, struct util_text *text)
{
    const long long whole = llround(percent);

    util_text_format(text, whole != 0 ? "%+lld" : "%lld", whole);
}

void ranking_describe_change(const struct claim *claim, bool is_brief, struct util_text *text)
{
    const struct stats_interval *interval = &claim->change.interval;

    if (claim->state == CLAIM_UNKNOWN) {
        util_text_add(text, "too few runs");
    } else if (claim->is_identical ||
               (claim->state == CLAIM_SAME &&
                (is_brief || fmax(fabs(interval->low), fabs(interval->high)) < 0.5))) {
        util_text_add(text, "same");
    } else if (!isfinite(claim->change.value) || fabs(claim->change.value) >= 1e6) {
        util_text_add(text, claim->state == CLAIM_WORSE ? "more" : "unclear");
    } else if (is_brief || !isfinite(interval->low) || !isfinite(interval->high)) {
        if (claim_is_clear(claim)) {
            add_percent(claim->change.value, text);
        }
        util_text_add(text, claim_is_clear(claim) ? "%" : "unclear");
    } else {
        add_percent(interval->low, text);
        if (llround(interval->low) != llround(interval->high)) {
            util_text_add(text, " to ");
            add_percent(interval->high, text);
        }
        util_text_char(text, '%');
    }
}
