// SPDX-License-Identifier: GPL-3.0-or-later
//
// The rule by which a sweep chooses among the rows of a table. Every step uses all runs of a row.
//
//   1. A row is permitted unless it has an issue, ends badly in most runs or clearly more often
//      than any other row, or has more bad outcomes or more wrong output than the current one.
//      Among rows that differ only in timeouts, those with a clearly longer delay drop out too.
//   2. A permitted row is good if it loses at most 10% more work than the best one, or less than
//      what the job does in 10 s more. The current row stays if it is good.
//   3. Otherwise the choice is the good row with the fewest changes, unless those take over twice
//      the bytes, and then the least I/O. At the same I/O, less lost work decides.
//   4. The choice replaces a permitted current row only if its gain is clear. Otherwise it is the
//      best guess.
#include "results/recommend/decision.h"

#include <stdlib.h>
#include <string.h>

#include "sim/random.h"
#include "util/allocate.h"
#include "util/sort.h"

#define IO_FACTOR 1.05       // bytes or requests within this factor count as the same
#define BYTES_FACTOR_MAX 2.0 // that saving a change may cost

struct shares { // of the runs with at least this outcome
    double bad, hung, wrong;
};

struct score {
    struct shares shares;
    uint64_t pattern; // a hash of which runs end badly, and how
    double lost_ns, delay_ns, bytes, requests; // means
};

struct judge {
    const struct decision_table *table;
    struct score *scores;
    // The rows by their outcomes and then by their values. Every search follows this order, so that
    // the order of the table breaks no tie.
    uint32_t *order;
    bool *is_unreliable;
    uint32_t best; // the permitted row with the least lost work
};

// --- scores and comparisons ----------------------------------------------------------------------

static const struct survey_point *point_of(const struct judge *j, uint32_t row)
{
    return j->table->rows[row].point;
}

static double mean_of(const struct survey_point *point, enum survey_metric metric)
{
    double sum = 0;
    for (uint32_t i = 0; i < point->n_runs; i++) {
        sum += point->runs[i].values[metric];
    }
    return sum / point->n_runs;
}

static struct score score_of(const struct survey_point *point)
{
    struct score score = {.lost_ns = mean_of(point, SURVEY_LOST_WORK),
                          .delay_ns = mean_of(point, SURVEY_DELAY),
                          .bytes = mean_of(point, SURVEY_BYTES),
                          .requests = mean_of(point, SURVEY_REQUESTS)};
    struct shares counts = {0};
    double n = 0;
    // A pooled run has only the worst outcome of its members, so their own runs are counted.
    for (uint32_t m = 0; m == 0 || m < point->n_members; m++) {
        const struct survey_point *part = point->n_members > 0 ? point->members[m] : point;
        for (uint32_t i = 0; i < part->n_runs; i++) {
            const struct survey_run *run = &part->runs[i];
            counts.bad += run->outcome >= MODEL_OUTCOME_FAILED ? 1 : 0;
            counts.hung += run->outcome >= MODEL_OUTCOME_HUNG ? 1 : 0;
            counts.wrong += run->outcome >= MODEL_OUTCOME_WRONG_OUTPUT ? 1 : 0;
            score.pattern = sim_random_mix(score.pattern + (uint64_t)run->outcome + 1);
            n++;
        }
    }
    score.shares = (struct shares){counts.bad / n, counts.hung / n, counts.wrong / n};
    return score;
}

static bool is_ordered_before(const void *a, const void *b, const void *context)
{
    const struct judge *j = context;
    const uint32_t rows[] = {*(const uint32_t *)a, *(const uint32_t *)b};
    const struct score *left = &j->scores[rows[0]];
    const struct score *right = &j->scores[rows[1]];
    if (left->shares.bad < right->shares.bad || right->shares.bad < left->shares.bad) {
        return left->shares.bad < right->shares.bad;
    }
    if (left->pattern != right->pattern) {
        return left->pattern < right->pattern;
    }
    for (uint32_t axis = 0; axis < j->table->n_axes; axis++) {
        if (point_of(j, rows[0])->values[axis] != point_of(j, rows[1])->values[axis]) {
            return point_of(j, rows[0])->values[axis] < point_of(j, rows[1])->values[axis];
        }
    }
    return false;
}

static bool is_clearly_less(const struct survey_point *point, const struct survey_point *other,
                            enum survey_metric metric)
{
    return mean_of(point, metric) < mean_of(other, metric) &&
           claims_compare_metric(other, point, metric).state == CLAIM_BETTER;
}

static bool differ_only_in_timeouts(const struct judge *j, uint32_t a, uint32_t b)
{
    for (uint32_t axis = 0; axis < j->table->n_axes; axis++) {
        if (!j->table->axes[axis].is_timeout &&
            point_of(j, a)->values[axis] != point_of(j, b)->values[axis]) {
            return false;
        }
    }
    return a != b && j->table->n_axes > 0;
}

// --- the permitted rows --------------------------------------------------------------------------

static bool clearly_ends_worse(const struct judge *j, uint32_t row, uint32_t other)
{
    const struct shares *own = &j->scores[row].shares;
    const struct shares *theirs = &j->scores[other].shares;
    return (theirs->bad < own->bad || theirs->hung < own->hung || theirs->wrong < own->wrong) &&
           survey_judge_outcomes(point_of(j, other), point_of(j, row)) == RESULTS_CLEARLY_WORSE;
}

static bool repeats_pattern(const struct judge *j, uint32_t place)
{
    return place > 0 &&
           j->scores[j->order[place]].pattern == j->scores[j->order[place - 1]].pattern;
}

// Runs are compared in pairs, so a row can be clearly worse than another that is not the safest.
// In a large grid, most rows fail in the same runs as others, and each pattern is tested once.
static void find_unreliable(struct judge *j)
{
    const uint32_t n = j->table->n_rows;
    for (uint32_t i = 0; i < n; i++) {
        bool *is_unreliable = &j->is_unreliable[j->order[i]];
        if (repeats_pattern(j, i)) {
            *is_unreliable = j->is_unreliable[j->order[i - 1]];
            continue;
        }
        *is_unreliable = j->table->rows[j->order[i]].mostly_fails;
        for (uint32_t k = 0; k < n && !*is_unreliable; k++) {
            *is_unreliable =
                !repeats_pattern(j, k) && clearly_ends_worse(j, j->order[i], j->order[k]);
        }
    }
}

static bool is_eligible(const struct judge *j, uint32_t row)
{
    return row != SURVEY_NONE && !j->table->rows[row].has_issue && !j->is_unreliable[row];
}

// One failure more or less is often chance, so an eligible current row may have the bad outcomes
// that it has. Without one, the safest eligible row sets the limit.
static struct shares find_limits(const struct judge *j)
{
    const uint32_t current = j->table->current;
    struct shares limits = {1, 1, 1};
    if (is_eligible(j, current)) {
        return j->scores[current].shares;
    }
    // Wrong output is worse than a failure, so it is never accepted in exchange for one.
    if (current != SURVEY_NONE && !j->table->rows[current].has_issue) {
        limits.wrong = j->scores[current].shares.wrong;
    }
    for (uint32_t row = 0; row < j->table->n_rows; row++) {
        if (is_eligible(j, row) && j->scores[row].shares.wrong <= limits.wrong) {
            limits.bad = fmin(limits.bad, j->scores[row].shares.bad);
        }
    }
    return limits;
}

static enum tradeoff_grade grade_outcomes(const struct judge *j, struct shares limits, uint32_t row)
{
    if (j->is_unreliable[row] || j->scores[row].shares.bad > limits.bad) {
        return TRADEOFF_MORE_FAILURES;
    }
    if (j->table->rows[row].has_issue) {
        return TRADEOFF_NOT_COMPARED;
    }
    return j->scores[row].shares.wrong > limits.wrong ? TRADEOFF_WRONG_OUTPUT
                                                      : TRADEOFF_EQUALLY_GOOD;
}

// The fastest row of a group keeps its grade, so the rows can be graded in any order.
static void grade_delay(const struct judge *j, enum tradeoff_grade *grades)
{
    bool has_timeout = false;
    for (uint32_t axis = 0; axis < j->table->n_axes; axis++) {
        has_timeout |= j->table->axes[axis].is_timeout;
    }
    for (uint32_t row = 0; has_timeout && row < j->table->n_rows; row++) {
        uint32_t fastest = row;
        for (uint32_t i = 0; grades[row] == TRADEOFF_EQUALLY_GOOD && i < j->table->n_rows; i++) {
            const uint32_t other = j->order[i];
            if (j->scores[other].delay_ns < j->scores[fastest].delay_ns &&
                grades[other] == TRADEOFF_EQUALLY_GOOD && differ_only_in_timeouts(j, row, other)) {
                fastest = other;
            }
        }
        // A run that fails early has little delay.
        if (j->scores[fastest].shares.bad <= j->scores[row].shares.bad &&
            is_clearly_less(point_of(j, fastest), point_of(j, row), SURVEY_DELAY)) {
            grades[row] = TRADEOFF_MORE_DELAY;
        }
    }
}

// --- the good rows -------------------------------------------------------------------------------

// A share of the best shrinks to nothing if the best loses little, and would then buy seconds with
// many times the bytes. The work of a few seconds is the floor of the margin.
static double margin_ns(const struct survey_point *best)
{
    return fmax(DECISION_LOST_WORK_MARGIN * mean_of(best, SURVEY_LOST_WORK),
                DECISION_NEGLIGIBLE_S * (double)NS_PER_S * best->busy_slots);
}

// The point of a row in one condition of a pooled table, or its own for SURVEY_NONE.
static const struct survey_point *part_of(const struct judge *j, uint32_t row, uint32_t member)
{
    return member != SURVEY_NONE ? point_of(j, row)->members[member] : point_of(j, row);
}

// Marks those good rows that lose too much more than the best of them, which it returns.
static uint32_t mark_losses(const struct judge *j, const enum tradeoff_grade *grades,
                            uint32_t member, bool *loses_more)
{
    uint32_t best = SURVEY_NONE;
    double least_ns = 0;
    for (uint32_t i = 0; i < j->table->n_rows; i++) {
        const uint32_t row = j->order[i];
        double lost_ns = mean_of(part_of(j, row, member), SURVEY_LOST_WORK);
        if (grades[row] == TRADEOFF_EQUALLY_GOOD && (best == SURVEY_NONE || lost_ns < least_ns)) {
            best = row;
            least_ns = lost_ns;
        }
    }
    double limit_ns = best != SURVEY_NONE ? least_ns + margin_ns(part_of(j, best, member)) : 0;
    for (uint32_t row = 0; row < j->table->n_rows; row++) {
        loses_more[row] |= grades[row] == TRADEOFF_EQUALLY_GOOD &&
                           mean_of(part_of(j, row, member), SURVEY_LOST_WORK) > limit_ns;
    }
    return best;
}

// Downgrades the marked rows, unless no good row would remain.
static void grade_losses(const struct judge *j, const bool *loses_more, enum tradeoff_grade *grades)
{
    bool has_good = false;
    for (uint32_t row = 0; row < j->table->n_rows; row++) {
        has_good |= grades[row] == TRADEOFF_EQUALLY_GOOD && !loses_more[row];
    }
    for (uint32_t row = 0; has_good && row < j->table->n_rows; row++) {
        grades[row] = loses_more[row] ? TRADEOFF_MORE_LOST_WORK : grades[row];
    }
}

// The grades depend on the current row only through the limits. Returns the best row, if any.
static uint32_t grade_rows(const struct judge *j, struct shares limits, enum tradeoff_grade *grades)
{
    bool *loses_more = util_calloc((size_t)j->table->n_rows + 1, sizeof(*loses_more));
    for (uint32_t row = 0; row < j->table->n_rows; row++) {
        grades[row] = grade_outcomes(j, limits, row);
    }
    grade_delay(j, grades);
    uint32_t best = mark_losses(j, grades, SURVEY_NONE, loses_more);
    grade_losses(j, loses_more, grades);
    // A mean over conditions hides the small jobs, so rows that are good in each one are preferred.
    for (uint32_t m = 0; best != SURVEY_NONE && m < point_of(j, best)->n_members; m++) {
        (void)mark_losses(j, grades, m, loses_more);
    }
    grade_losses(j, loses_more, grades);
    free(loses_more);
    return best;
}

// --- the choice ----------------------------------------------------------------------------------

// Whether the runs justify leaving the current row for another.
static bool has_clear_gain(const struct judge *j, const enum tradeoff_grade *grades, uint32_t row)
{
    const uint32_t current = j->table->current;
    if (!is_eligible(j, current)) {
        return true;
    }
    const struct survey_point *before = point_of(j, current);
    const struct survey_point *after = point_of(j, row);
    bool is_clear =
        is_clearly_less(after, before, SURVEY_LOST_WORK) ||
        (grades[current] == TRADEOFF_MORE_DELAY && is_clearly_less(after, before, SURVEY_DELAY));
    for (uint32_t m = 0; !is_clear && m < after->n_members; m++) {
        is_clear = is_clearly_less(after->members[m], before->members[m], SURVEY_LOST_WORK);
    }
    return is_clear;
}

// The interval of the work that a row loses beyond the best one.
static struct results_interval find_excess_ns(const struct judge *j, uint32_t row)
{
    return survey_compare_metric(point_of(j, j->best), point_of(j, row), SURVEY_LOST_WORK).interval;
}

// A current row that is clearly not good must not stay merely because the cheapest alternative is
// close to it. One that may be good does not justify a costlier alternative.
static bool must_prefer_clear_gain(const struct judge *j, const enum tradeoff_grade *grades)
{
    const uint32_t current = j->table->current;
    return is_eligible(j, current) &&
           (grades[current] == TRADEOFF_MORE_DELAY ||
            find_excess_ns(j, current).low > margin_ns(point_of(j, j->best)));
}

enum criterion {
    UNCLEAR_GAIN,
    EXCESS_BYTES,
    CHANGES,
    BYTES,
    REQUESTS,
    TIMEOUT_STEPS, // one type of failure shows only one side of a timeout, so it moves little
    LOST_WORK,
    STEPS, // separates only rows with the very same results
    CRITERIA
};

// How far a row is from the current one, in settings or in places on their axes.
static double measure_distance(const struct judge *j, enum criterion criterion, uint32_t row)
{
    const struct decision_table *table = j->table;
    double distance = 0;
    for (uint32_t a = 0; table->current != SURVEY_NONE && a < table->n_axes; a++) {
        double steps =
            fabs((double)point_of(j, row)->values[a] - point_of(j, table->current)->values[a]);
        if (criterion == CHANGES) {
            distance += fmin(steps, 1);
        } else if (table->axes[a].numeric && (criterion == STEPS || table->axes[a].is_timeout)) {
            distance += steps;
        }
    }
    return distance;
}

static double measure(const struct judge *j, const enum tradeoff_grade *grades,
                      enum criterion criterion, uint32_t row)
{
    switch (criterion) {
    case UNCLEAR_GAIN:
        return has_clear_gain(j, grades, row) ? 0 : 1;
    case EXCESS_BYTES:
    case BYTES:
        return j->scores[row].bytes;
    case REQUESTS:
        return j->scores[row].requests;
    case LOST_WORK:
        return j->scores[row].lost_ns;
    case CHANGES:
    case TIMEOUT_STEPS:
    case STEPS:
    case CRITERIA:
        break;
    }
    return measure_distance(j, criterion, row);
}

// Narrows the good rows down by each criterion in turn.
static uint32_t find_cheapest(const struct judge *j, const enum tradeoff_grade *grades)
{
    uint32_t *rows = util_calloc(j->table->n_rows, sizeof(*rows));
    double *values = util_calloc(j->table->n_rows, sizeof(*values));
    uint32_t n = 0;
    for (uint32_t i = 0; i < j->table->n_rows; i++) {
        if (grades[j->order[i]] == TRADEOFF_EQUALLY_GOOD) {
            rows[n++] = j->order[i];
        }
    }
    const enum criterion first = must_prefer_clear_gain(j, grades) ? UNCLEAR_GAIN : EXCESS_BYTES;
    for (enum criterion criterion = first; n > 1 && criterion < CRITERIA; criterion++) {
        double limit = (double)INFINITY;
        uint32_t left = 0;
        for (uint32_t i = 0; i < n; i++) {
            values[i] = measure(j, grades, criterion, rows[i]);
            limit = fmin(limit, values[i]);
        }
        limit *= criterion == BYTES || criterion == REQUESTS ? IO_FACTOR : 1;
        limit *= criterion == EXCESS_BYTES ? BYTES_FACTOR_MAX : 1;
        for (uint32_t i = 0; i < n; i++) {
            // A value that is not known rules nothing out.
            if (!(values[i] > limit)) {
                rows[left++] = rows[i];
            }
        }
        n = left;
    }
    uint32_t cheapest = rows[0];
    free(rows);
    free(values);
    return cheapest;
}

// Whether a row needs no more I/O than another, and clearly loses less work.
static bool dominates(const struct judge *j, uint32_t row, uint32_t other)
{
    return !(j->scores[row].bytes > IO_FACTOR * j->scores[other].bytes) &&
           !(j->scores[row].requests > IO_FACTOR * j->scores[other].requests) &&
           is_clearly_less(point_of(j, row), point_of(j, other), SURVEY_LOST_WORK);
}

// The good row with the least lost work among those that dominate a row, or else that row.
static uint32_t find_dominating(const struct judge *j, const enum tradeoff_grade *grades,
                                uint32_t row)
{
    uint32_t found = row;
    for (uint32_t i = 0; i < j->table->n_rows; i++) {
        const uint32_t other = j->order[i];
        if (grades[other] == TRADEOFF_EQUALLY_GOOD &&
            j->scores[other].lost_ns < j->scores[found].lost_ns && dominates(j, other, row)) {
            found = other;
        }
    }
    return found;
}

static uint32_t choose_change(const struct judge *j, const enum tradeoff_grade *grades)
{
    uint32_t chosen = SURVEY_NONE;
    uint32_t next = find_cheapest(j, grades);
    while (next != chosen) {
        chosen = next;
        next = find_dominating(j, grades, chosen);
    }
    return chosen;
}

// Once a choice is applied, its own outcomes are the limits. If it would not stay then, it is made
// again under them. They only ever tighten, so this ends.
static uint32_t choose_lasting_change(struct judge *j, enum tradeoff_grade *grades)
{
    enum tradeoff_grade *later = util_calloc(j->table->n_rows, sizeof(*later));
    uint32_t chosen = choose_change(j, grades);
    for (;;) {
        uint32_t best = grade_rows(j, j->scores[chosen].shares, later);
        if (later[chosen] == TRADEOFF_EQUALLY_GOOD) {
            break;
        }
        j->best = best;
        memcpy(grades, later, j->table->n_rows * sizeof(*grades));
        chosen = choose_change(j, grades);
    }
    free(later);
    return chosen;
}

// --- the whole -----------------------------------------------------------------------------------

static bool is_permitted(enum tradeoff_grade grade)
{
    return grade == TRADEOFF_EQUALLY_GOOD || grade == TRADEOFF_MORE_LOST_WORK;
}

static int rank(const struct judge *j, uint32_t a, uint32_t b)
{
    const struct score *x = &j->scores[a];
    const struct score *y = &j->scores[b];
    int order = results_rank(x->shares.bad, x->lost_ns, y->shares.bad, y->lost_ns);
    return order != 0 ? order
                      : results_rank(x->bytes, measure_distance(j, CHANGES, a), y->bytes,
                                     measure_distance(j, CHANGES, b));
}

static uint32_t find_least(const struct judge *j)
{
    uint32_t least = SURVEY_NONE;
    for (uint32_t i = 0; i < j->table->n_rows; i++) {
        const uint32_t row = j->order[i];
        if (!j->table->rows[row].has_issue && (least == SURVEY_NONE || rank(j, row, least) < 0)) {
            least = row;
        }
    }
    return least;
}

static void judge_table(struct judge *j, const struct decision_table *table, struct decision *d)
{
    const size_t room = (size_t)table->n_rows + 1;
    *d = (struct decision){.recommended = SURVEY_NONE,
                           .best_guess = SURVEY_NONE,
                           .grades = util_calloc(room, sizeof(*d->grades)),
                           .is_unreliable = util_calloc(room, sizeof(*d->is_unreliable))};
    *j = (struct judge){.table = table,
                        .scores = util_calloc(room, sizeof(*j->scores)),
                        .order = util_calloc(room, sizeof(*j->order)),
                        .is_unreliable = d->is_unreliable};
    for (uint32_t row = 0; row < table->n_rows; row++) {
        SIM_ASSERT(point_of(j, row)->n_runs > 0);
        j->scores[row] = score_of(point_of(j, row));
        j->order[row] = row;
    }
    util_sort(j->order, table->n_rows, sizeof(*j->order), is_ordered_before, j);
    find_unreliable(j);
    d->least = find_least(j);
    j->best = grade_rows(j, find_limits(j), d->grades);
    if (table->current != SURVEY_NONE && d->grades[table->current] == TRADEOFF_EQUALLY_GOOD) {
        d->recommended = table->current;
    } else if (j->best != SURVEY_NONE) {
        uint32_t chosen = choose_lasting_change(j, d->grades);
        bool is_clear = has_clear_gain(j, d->grades, chosen);
        d->recommended = is_clear ? chosen : table->current;
        d->best_guess = is_clear ? SURVEY_NONE : chosen;
    }
}

static void release_judge(struct judge *j)
{
    free(j->scores);
    free(j->order);
}

void decision_make(struct decision *decision, const struct decision_table *table)
{
    struct judge j;
    judge_table(&j, table, decision);
    release_judge(&j);
}

void decision_release(struct decision *decision)
{
    free(decision->grades);
    free(decision->is_unreliable);
    *decision = (struct decision){0};
}

// --- what more runs could choose -----------------------------------------------------------------

// A contender may be good, as far as the interval of its excess over the best row shows. It is out
// of the question if a row that is certainly good is the current one or writes fewer bytes.
static void mark_contenders(const struct judge *j, const struct decision *d, bool *is_contender)
{
    const struct survey_point *best = point_of(j, j->best);
    const uint32_t current = j->table->current;
    double bytes_max = (double)INFINITY;
    bool is_settled = false;
    for (uint32_t row = 0; row < j->table->n_rows; row++) {
        if (!is_permitted(d->grades[row])) {
            continue;
        }
        const struct results_interval excess_ns = find_excess_ns(j, row);
        is_contender[row] = !(excess_ns.low > margin_ns(best));
        // The best row has no excess over itself, but it may be the best only by chance.
        if (row != j->best && excess_ns.high <= margin_ns(best)) {
            bytes_max = fmin(bytes_max, IO_FACTOR * j->scores[row].bytes);
            is_settled |= row == current;
        }
    }
    for (uint32_t row = 0; row < j->table->n_rows; row++) {
        if (is_contender[row] && row != current) {
            is_contender[row] = !is_settled && !(j->scores[row].bytes > bytes_max) &&
                                find_dominating(j, d->grades, row) == row;
        }
    }
}

void decision_find_contenders(const struct decision_table *table, bool *is_contender)
{
    struct judge j;
    struct decision d;
    judge_table(&j, table, &d);
    memset(is_contender, 0, table->n_rows * sizeof(*is_contender));
    if (d.recommended != SURVEY_NONE) {
        mark_contenders(&j, &d, is_contender);
        is_contender[d.recommended] = true;
    }
    if (d.best_guess != SURVEY_NONE) {
        is_contender[d.best_guess] = true;
    }
    release_judge(&j);
    decision_release(&d);
}
