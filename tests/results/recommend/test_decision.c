// SPDX-License-Identifier: GPL-3.0-or-later
//
// Properties of the decision, on generated tables.
#include "check.h"

#include <string.h>

#include "results/recommend/choice/decision.h"
#include "sim/random.h"

#define TABLES 10000u
#define AXES 2u
#define ROWS_MAX 6u
#define RUNS_MAX 80u

struct example {
    uint64_t seed, draws;
    struct survey_axis axes[AXES];
    uint32_t values[ROWS_MAX][AXES];
    struct survey_setting settings[AXES];
    struct survey_run runs[ROWS_MAX][RUNS_MAX];
    struct survey_point points[ROWS_MAX];
    struct decision_row rows[ROWS_MAX];
    struct decision_table table;
};

// --- the generator -------------------------------------------------------------------------------

static double uniform_at(const struct example *e, uint64_t entity, uint64_t n)
{
    uint64_t bits = 0;
    sim_random_peek(e->seed, 0, entity, n, &bits);
    return (double)(bits >> 11) / (double)(UINT64_C(1) << 53);
}

static double uniform(struct example *e)
{
    return uniform_at(e, 0, e->draws++);
}

static uint32_t below(struct example *e, uint32_t bound)
{
    return (uint32_t)(uniform(e) * bound);
}

// The levels lie on both sides of every margin, and are few, so that rows often tie.
static void generate_runs(struct example *e, uint32_t row, double noise, bool can_fail)
{
    static const double levels[] = {1, 1, 1.03, 1.08, 1.15, 1.5, 2.5};
    static const double bad_shares[] = {0, 0, 0, 0.02, 0.1, 0.3, 0.7};
    const double lost = levels[below(e, 7)];
    const double delay = levels[below(e, 6)];
    const double bytes = levels[below(e, 7)];
    const double requests = levels[below(e, 4)];
    const double bad_share = can_fail ? bad_shares[below(e, 7)] : 0;
    const enum model_outcome bad = MODEL_OUTCOME_FAILED + below(e, 3);
    const bool fails_with_others = below(e, 2) == 0;
    for (uint32_t i = 0; i < e->points[row].n_runs; i++) {
        const double size_ns = 100e9 * (0.5 + uniform_at(e, 1, i));
        const double luck = fails_with_others ? uniform_at(e, 2, i) : uniform(e);
        struct survey_run *run = &e->runs[row][i];
        *run = (struct survey_run){.seed = i, .replication = i};
        run->outcome = luck < bad_share ? bad : MODEL_OUTCOME_FINISHED;
        run->values[SURVEY_LOST_WORK] = round(size_ns * lost * (1 + noise * (uniform(e) - 0.5)));
        run->values[SURVEY_DELAY] = round(size_ns * delay * (1 + noise * (uniform(e) - 0.5)));
        run->values[SURVEY_BYTES] = round(1e6 * bytes);
        run->values[SURVEY_REQUESTS] = round(1e3 * requests);
    }
}

static void generate(struct example *e, uint64_t seed)
{
    static const uint32_t run_counts[] = {1, 3, 8, 12, 20, 40, RUNS_MAX};
    static const double noises[] = {0, 0.1, 0.6, 1.9};
    memset(e, 0, sizeof(*e));
    e->seed = seed;
    const uint32_t n_rows = 2 + below(e, ROWS_MAX - 1);
    const uint32_t n_runs = run_counts[below(e, 7)];
    const uint32_t width = below(e, 2) == 0 ? ROWS_MAX : ROWS_MAX / 2;
    const double noise = noises[below(e, 4)];
    const bool can_fail = below(e, 2) == 0;
    for (uint32_t a = 0; a < AXES; a++) {
        e->axes[a] = (struct survey_axis){.numeric = true, .is_timeout = below(e, 4) == 0};
    }
    for (uint32_t row = 0; row < n_rows; row++) {
        e->values[row][0] = row % width;
        e->values[row][1] = row / width;
        e->points[row] = (struct survey_point){.values = e->values[row],
                                               .runs = e->runs[row],
                                               .n_runs = n_runs,
                                               .settings = e->settings,
                                               .method = RESULTS_SATTERTHWAITE};
        e->rows[row] =
            (struct decision_row){.point = &e->points[row], .has_issue = below(e, 6) == 0};
        generate_runs(e, row, noise, can_fail);
    }
    const uint32_t current = below(e, n_rows + 1);
    e->table = (struct decision_table){.axes = e->axes,
                                       .n_axes = AXES,
                                       .rows = e->rows,
                                       .n_rows = n_rows,
                                       .current = current < n_rows ? current : SURVEY_NONE};
}

// --- the properties ------------------------------------------------------------------------------

static void require(const struct example *e, bool holds, const char *property)
{
    if (!holds) {
        fail_msg("table %u: %s", (unsigned)e->seed, property);
    }
}

static uint32_t count_outcomes(const struct example *e, uint32_t row, enum model_outcome least)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < e->points[row].n_runs; i++) {
        n += e->runs[row][i].outcome >= least ? 1 : 0;
    }
    return n;
}

static bool is_clearly_less(const struct example *e, uint32_t row, uint32_t other,
                            enum survey_metric metric)
{
    const struct results_difference change =
        survey_compare_metric(&e->points[other], &e->points[row], metric);
    return change.percent.value <= -5 && change.percent.interval.high < 0;
}

static bool may_be_recommended(const struct example *e, uint32_t row)
{
    if (row == SURVEY_NONE || e->rows[row].has_issue) {
        return false;
    }
    for (uint32_t i = 0; count_outcomes(e, row, MODEL_OUTCOME_FAILED) > 0 && i < e->table.n_rows;
         i++) {
        if (survey_judge_outcomes(&e->points[i], &e->points[row]) == RESULTS_CLEARLY_WORSE) {
            return false;
        }
    }
    return true;
}

static void check_outcomes(const struct example *e, const struct decision *d)
{
    const uint32_t current = e->table.current;
    const bool may_stay = may_be_recommended(e, current);
    require(e, d->recommended == SURVEY_NONE || may_be_recommended(e, d->recommended),
            "the recommended row has an issue, or clearly ends badly more often than another");
    require(e, d->recommended != SURVEY_NONE || !may_stay, "a sound current row is dropped");
    for (uint32_t row = 0; may_stay && row < e->table.n_rows; row++) {
        bool adds_bad = count_outcomes(e, row, MODEL_OUTCOME_FAILED) >
                        count_outcomes(e, current, MODEL_OUTCOME_FAILED);
        bool adds_wrong = count_outcomes(e, row, MODEL_OUTCOME_WRONG_OUTPUT) >
                          count_outcomes(e, current, MODEL_OUTCOME_WRONG_OUTPUT);
        require(e, d->grades[row] != TRADEOFF_EQUALLY_GOOD || !(adds_bad || adds_wrong),
                "a good row has more bad runs than the current one");
    }
}

static bool has_timeout(const struct example *e)
{
    return e->axes[0].is_timeout || e->axes[1].is_timeout;
}

static bool is_permitted(enum tradeoff_grade grade)
{
    return grade == TRADEOFF_EQUALLY_GOOD || grade == TRADEOFF_MORE_LOST_WORK ||
           grade == TRADEOFF_MORE_IO;
}

static bool is_candidate(const struct example *e, const struct decision *d, uint32_t row)
{
    return is_permitted(d->grades[row]) &&
           (!may_be_recommended(e, e->table.current) ||
            is_clearly_less(e, row, e->table.current, SURVEY_LOST_WORK));
}

static void check_change(const struct example *e, const struct decision *d)
{
    require(
        e,
        is_candidate(e, d, d->recommended) ||
            (has_timeout(e) && is_clearly_less(e, d->recommended, e->table.current, SURVEY_DELAY)),
        "a change has no clear gain");
    struct decision_table applied = e->table;
    struct decision again;
    applied.current = d->recommended;
    decision_make(&again, &applied);
    // Only a row whose gain was not clear before can follow, or one that a timeout stopped short
    // of.
    require(e,
            again.recommended == d->recommended || !is_candidate(e, d, again.recommended) ||
                has_timeout(e),
            "the recommendation changes once it is applied");
    decision_release(&again);
}

// Timeouts, and the limits for bad outcomes without a current row, depend on the other rows.
static void check_losers(struct example *e, const struct decision *d)
{
    if (has_timeout(e) || !may_be_recommended(e, e->table.current)) {
        return;
    }
    for (uint32_t row = 0; row < e->table.n_rows; row++) {
        if (row != d->recommended && row != e->table.current && !e->rows[row].has_issue) {
            struct decision again;
            e->rows[row].has_issue = true;
            decision_make(&again, &e->table);
            e->rows[row].has_issue = false;
            require(e, again.recommended == d->recommended, "a row that loses changes the answer");
            decision_release(&again);
        }
    }
}

// A rule that favoured the first rows, or looked only at the first runs, would decide differently.
static void check_order(struct example *e, const struct decision *d)
{
    uint32_t places[ROWS_MAX] = {0};
    struct decision_row rows[ROWS_MAX];
    struct decision_table shuffled = e->table;
    struct decision again;
    for (uint32_t row = 0; row < e->table.n_rows; row++) {
        const uint32_t other = below(e, row + 1);
        places[row] = places[other];
        places[other] = row;
        for (uint32_t i = 0; i < e->points[row].n_runs; i++) {
            e->runs[row][i].replication = e->points[row].n_runs - 1 - i;
        }
    }
    for (uint32_t row = 0; row < e->table.n_rows; row++) {
        rows[places[row]] = e->rows[row];
    }
    shuffled.rows = rows;
    shuffled.current = e->table.current != SURVEY_NONE ? places[e->table.current] : SURVEY_NONE;
    decision_make(&again, &shuffled);
    for (uint32_t row = 0; row < e->table.n_rows; row++) {
        require(e,
                again.grades[places[row]] == d->grades[row] &&
                    (again.recommended == places[row]) == (d->recommended == row) &&
                    (again.best_guess == places[row]) == (d->best_guess == row) &&
                    (again.least == places[row]) == (d->least == row),
                "the order of the rows or of the runs changes a verdict");
    }
    decision_release(&again);
}

static void generated_tables_have_all_properties(void **state)
{
    enum { NOTHING, KEPT, GUESSED, CHANGED, RESULTS };
    uint32_t counts[RESULTS] = {0};
    struct example e;
    (void)state;
    for (uint64_t seed = 0; seed < TABLES; seed++) {
        struct decision d;
        generate(&e, seed);
        decision_make(&d, &e.table);
        check_outcomes(&e, &d);
        if (d.recommended == SURVEY_NONE) {
            counts[NOTHING]++;
        } else if (d.recommended == e.table.current) {
            counts[d.best_guess != SURVEY_NONE ? GUESSED : KEPT]++;
        } else {
            counts[CHANGED]++;
            check_change(&e, &d);
        }
        check_losers(&e, &d);
        check_order(&e, &d);
        decision_release(&d);
    }
    // The properties would hold for a rule that never changes anything.
    for (int result = 0; result < RESULTS; result++) {
        assert_in_range(counts[result], TABLES / 50, TABLES);
    }
}

// Whether a row with this share of the lost work and these bytes replaces the current one.
static bool replaces_current(double current_bytes, double lost_share, double bytes)
{
    struct example e;
    struct decision d;
    generate(&e, 0);
    e.axes[0].is_timeout = false;
    e.table = (struct decision_table){.axes = e.axes, .n_axes = 1, .rows = e.rows, .n_rows = 2};
    for (uint32_t row = 0; row < 2; row++) {
        e.rows[row].has_issue = false;
        e.points[row].n_runs = RUNS_MAX;
        for (uint32_t i = 0; i < RUNS_MAX; i++) {
            struct survey_run *run = &e.runs[row][i];
            *run = (struct survey_run){.seed = i, .replication = i};
            run->values[SURVEY_LOST_WORK] = 1e12 * (1 + i) * (row == 0 ? 1 : lost_share);
            run->values[SURVEY_BYTES] = row == 0 ? current_bytes : bytes;
        }
    }
    decision_make(&d, &e.table);
    const bool replaces = d.recommended == 1;
    decision_release(&d);
    return replaces;
}

static void bytes_must_pay_for_themselves(void **state)
{
    (void)state;
    assert_true(replaces_current(1e6, 0.94, 1e6));
    assert_true(replaces_current(1e6, 0.75, 2e6));
    assert_false(replaces_current(1e6, 0.78, 2e6));
    assert_false(replaces_current(1e6, 0.5, 18e6));
    // A row without a log does not win by its bytes.
    assert_true(replaces_current(0, 0.8, 1e6));
    assert_false(replaces_current(1e6, 1.2, 0));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(generated_tables_have_all_properties),
                                       cmocka_unit_test(bytes_must_pay_for_themselves)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
