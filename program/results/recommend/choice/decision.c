// SPDX-License-Identifier: GPL-3.0-or-later
//
// The rule by which a sweep chooses among the rows of a table. Every step uses all runs of a row.
//
//   1. A row is permitted unless it has an issue, ends badly in most runs or clearly more often
//      than any other row, or has more bad outcomes or more wrong output than the current one.
//      Among rows that differ only in timeouts, those with a clearly longer delay drop out too.
//   2. The candidates are the permitted rows that are current, or clearly better than the current
//      row. The one with the lowest cost is recommended.
//
// The cost of a row does not depend on the other rows, so a row that is not chosen cannot keep
// another from being chosen. Only a timeout then moves no further than its gain needs.
#include "results/recommend/choice/decision.h"

#include <stdlib.h>
#include <string.h>

#include "sim/random.h"
#include "util/allocate.h"
#include "util/sort.h"

#define BYTES_EXPONENT 0.32    // twice the bytes must save a fifth of the lost work
#define REQUESTS_EXPONENT 0.07 // twice the requests must save 5%
#define CHANGE_FACTOR 1.05     // and so must each changed setting
#define EQUAL_LOSS_FACTOR 1.10 // within which the lost work of two rows is about the same

struct shares { // of the runs with at least this outcome
    double bad, hung, wrong;
};

struct score {
    struct shares shares;
    uint64_t pattern;                // a hash of which runs end badly, and how
    double lost_ns, delay_ns, bytes; // means
    double cost;
};

struct judge {
    const struct decision_table *table;
    struct score *scores;
    // The rows by their outcomes and then by their values. Every search follows this order, so that
    // the order of the table breaks no tie.
    uint32_t *order;
    bool *is_unreliable;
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
                          .bytes = mean_of(point, SURVEY_BYTES)};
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

// --- the cost ------------------------------------------------------------------------------------

// The added slot-second and byte keep a zero from cancelling the other factors.
double decision_cost(double lost_ns, double bytes, double requests, uint32_t n_changes)
{
    return (lost_ns + (double)NS_PER_S) * pow(bytes + 1, BYTES_EXPONENT) *
           pow(requests + 1, REQUESTS_EXPONENT) * pow(CHANGE_FACTOR, n_changes);
}

static uint32_t count_changes(const struct judge *j, uint32_t row)
{
    const uint32_t current = j->table->current;
    const struct survey_point *point = point_of(j, row);
    uint32_t n = 0;
    for (uint32_t a = 0; a < j->table->n_axes; a++) {
        const bool differs = current != SURVEY_NONE
                                 ? point->values[a] != point_of(j, current)->values[a]
                                 : !point->settings[a].is_current;
        n += differs && (j->table->open_axes & SURVEY_AXIS(a)) == 0 ? 1 : 0;
    }
    return n;
}

// `writer` has the I/O that counts. A geometric mean over the conditions of a pooled row weighs a
// small job like a large one.
static double find_cost(const struct judge *j, uint32_t row, const struct survey_point *writer)
{
    const struct survey_point *point = point_of(j, row);
    const uint32_t n = point->n_members > 0 ? point->n_members : 1;
    double cost = 1;
    for (uint32_t m = 0; m < n; m++) {
        const struct survey_point *loss = point->n_members > 0 ? point->members[m] : point;
        const struct survey_point *io = writer->n_members > 0 ? writer->members[m] : writer;
        cost *= pow(decision_cost(mean_of(loss, SURVEY_LOST_WORK), mean_of(io, SURVEY_BYTES),
                                  mean_of(io, SURVEY_REQUESTS), count_changes(j, row)),
                    1.0 / n);
    }
    return cost;
}

// No saving could outweigh a log that is not written at all, as without job recovery. Such a row
// counts with the smallest log of the table.
static void find_costs(struct judge *j)
{
    uint32_t smallest = SURVEY_NONE;
    for (uint32_t i = 0; i < j->table->n_rows; i++) {
        const double bytes = j->scores[j->order[i]].bytes;
        if (bytes > 0 && (smallest == SURVEY_NONE || bytes < j->scores[smallest].bytes)) {
            smallest = j->order[i];
        }
    }
    for (uint32_t row = 0; row < j->table->n_rows; row++) {
        const bool has_own_io = j->scores[row].bytes > 0 || smallest == SURVEY_NONE;
        j->scores[row].cost = find_cost(j, row, point_of(j, has_own_io ? row : smallest));
    }
}

// --- the choice ----------------------------------------------------------------------------------

// Whether the runs justify leaving the current row for another.
static bool has_clear_gain(const struct judge *j, const enum tradeoff_grade *grades, uint32_t row)
{
    const uint32_t current = j->table->current;
    if (!is_eligible(j, current) || (j->table->open_axes != 0 && count_changes(j, row) == 0)) {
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

// Without `needs_clear_gain`, a lower mean is enough.
static bool is_candidate(const struct judge *j, const enum tradeoff_grade *grades, uint32_t row,
                         bool needs_clear_gain)
{
    const uint32_t current = j->table->current;
    if (grades[row] != TRADEOFF_EQUALLY_GOOD) {
        return false;
    }
    return row == current || has_clear_gain(j, grades, row) ||
           (!needs_clear_gain &&
            CHANGE_FACTOR * j->scores[row].lost_ns < j->scores[current].lost_ns);
}

// How far a row is from the current one, in places on the numeric axes.
static double count_steps(const struct judge *j, uint32_t row)
{
    const struct decision_table *table = j->table;
    double steps = 0;
    for (uint32_t a = 0; table->current != SURVEY_NONE && a < table->n_axes; a++) {
        if (table->axes[a].numeric) {
            steps +=
                fabs((double)point_of(j, row)->values[a] - point_of(j, table->current)->values[a]);
        }
    }
    return steps;
}

static uint32_t choose(const struct judge *j, const enum tradeoff_grade *grades,
                       bool needs_clear_gain)
{
    uint32_t cheapest = SURVEY_NONE;
    for (uint32_t i = 0; i < j->table->n_rows; i++) {
        const uint32_t row = j->order[i];
        if ((cheapest == SURVEY_NONE || j->scores[row].cost < j->scores[cheapest].cost) &&
            is_candidate(j, grades, row, needs_clear_gain)) {
            cheapest = row;
        }
    }
    // Of equal rows, the nearest wins. One type of failure shows only one side of a timeout, so
    // nearly equal is enough there.
    uint32_t nearest = cheapest;
    for (uint32_t i = 0; cheapest != SURVEY_NONE && i < j->table->n_rows; i++) {
        const uint32_t row = j->order[i];
        const double slack = differ_only_in_timeouts(j, row, cheapest) ? CHANGE_FACTOR : 1;
        if (j->scores[row].cost <= slack * j->scores[cheapest].cost &&
            count_steps(j, row) < count_steps(j, nearest) &&
            is_candidate(j, grades, row, needs_clear_gain)) {
            nearest = row;
        }
    }
    return nearest;
}

// Says why each permitted row lost against the choice. These grades decide nothing.
static void grade_losers(const struct judge *j, uint32_t chosen, enum tradeoff_grade *grades)
{
    const struct score *own = &j->scores[chosen];
    for (uint32_t row = 0; row < j->table->n_rows; row++) {
        const struct score *other = &j->scores[row];
        if (grades[row] != TRADEOFF_EQUALLY_GOOD || row == chosen) {
            continue;
        }
        if (row == j->table->current || other->lost_ns > EQUAL_LOSS_FACTOR * own->lost_ns) {
            grades[row] = TRADEOFF_MORE_LOST_WORK;
        } else if (own->lost_ns > EQUAL_LOSS_FACTOR * other->lost_ns && other->cost > own->cost) {
            grades[row] = TRADEOFF_MORE_IO;
        }
    }
}

// --- the whole -----------------------------------------------------------------------------------

static int rank(const struct judge *j, uint32_t a, uint32_t b)
{
    const struct score *x = &j->scores[a];
    const struct score *y = &j->scores[b];
    int order = results_rank(x->shares.bad, x->lost_ns, y->shares.bad, y->lost_ns);
    return order != 0 ? order
                      : results_rank(x->bytes, count_changes(j, a), y->bytes, count_changes(j, b));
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
    find_costs(j);
    const struct shares limits = find_limits(j);
    for (uint32_t row = 0; row < table->n_rows; row++) {
        d->grades[row] = grade_outcomes(j, limits, row);
    }
    grade_delay(j, d->grades);
    d->recommended = choose(j, d->grades, true);
    // The faster timeouts can themselves have dropped out.
    if (d->recommended == SURVEY_NONE && is_eligible(j, table->current)) {
        d->recommended = table->current;
    }
    if (d->recommended == table->current) {
        const uint32_t guess = choose(j, d->grades, false);
        d->best_guess = guess != table->current ? guess : SURVEY_NONE;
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
    if (decision->recommended != SURVEY_NONE) {
        const bool has_guess = decision->best_guess != SURVEY_NONE;
        grade_losers(&j, has_guess ? decision->best_guess : decision->recommended,
                     decision->grades);
    }
    release_judge(&j);
}

void decision_release(struct decision *decision)
{
    free(decision->grades);
    free(decision->is_unreliable);
    *decision = (struct decision){0};
}

// --- what more runs could choose -----------------------------------------------------------------

// Whether a row would win at the lower end of the interval of its lost work.
static bool may_win(const struct judge *j, uint32_t row, uint32_t chosen)
{
    const struct score *own = &j->scores[row];
    const struct results_difference excess =
        survey_compare_metric(point_of(j, chosen), point_of(j, row), SURVEY_LOST_WORK);
    const double least_ns = j->scores[chosen].lost_ns + excess.interval.low;
    const uint32_t current = j->table->current;
    if (row != current && is_eligible(j, current) && least_ns >= j->scores[current].lost_ns) {
        return false;
    }
    return !(own->cost * least_ns >= j->scores[chosen].cost * own->lost_ns);
}

void decision_find_contenders(const struct decision_table *table, bool *is_contender)
{
    struct judge j;
    struct decision d;
    judge_table(&j, table, &d);
    for (uint32_t row = 0; row < table->n_rows; row++) {
        is_contender[row] =
            row == d.recommended || row == d.best_guess ||
            (d.grades[row] == TRADEOFF_EQUALLY_GOOD && may_win(&j, row, d.recommended));
    }
    release_judge(&j);
    decision_release(&d);
}
