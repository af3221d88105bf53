// SPDX-License-Identifier: GPL-3.0-or-later
//
// The decision, on tables that are written down or generated. Nothing is simulated.
#include "check.h"

#include "results/recommend/choice/choose.h"
#include "sim/random.h"

#define RUNS 200u
#define CELLS 3u
#define ROWS 6u
#define TABLES 10000u

struct table {
    struct choice_cell cells[ROWS][CELLS];
    struct choice_row rows[ROWS];
    uint32_t n_rows;
};

// Adds a row whose first cell has these runs, none of which is both failed and wrong.
static struct choice_row *add(struct table *t, uint32_t failed, uint32_t wrong, double cost)
{
    struct choice_cell *cells = t->cells[t->n_rows];

    for (uint32_t c = 0; c < CELLS; c++) {
        cells[c] = (struct choice_cell){.runs = RUNS};
    }
    cells[0].failed = failed;
    cells[0].wrong = wrong;
    cells[0].bad = failed + wrong;
    t->rows[t->n_rows] = (struct choice_row){.cells = cells, .cost = cost, .is_candidate = true};
    return &t->rows[t->n_rows++];
}

// The last row is the current one.
static uint32_t decide(struct table *t)
{
    return choose(t->rows, t->n_rows, CELLS, t->n_rows - 1);
}

static void failures_are_not_traded_for_wrong_output(void **state)
{
    struct table t = {0};

    (void)state;
    // One run in a hundred is free, and preventing 100 failures pays for two more.
    add(&t, 0, 5, 1);
    add(&t, 0, 4, 2);
    add(&t, 100, 0, 3);
    assert_u64(decide(&t), 1);
    assert_int_equal(t.rows[0].step, CHOICE_ADDS_WRONG_OUTPUT);
    assert_int_equal(t.rows[2].step, CHOICE_LESS_SAFE);
}

static void one_failure_type_rules_a_row_out(void **state)
{
    struct table t = {0};

    (void)state;
    add(&t, 0, 0, 1);
    add(&t, 0, 0, 2);
    add(&t, RUNS, 0, 3);
    t.cells[0][2].failed = t.cells[0][2].bad = 7;
    t.cells[1][2].failed = t.cells[1][2].bad = 6;
    assert_u64(decide(&t), 1);
    assert_int_equal(t.rows[0].step, CHOICE_ADDS_BAD_RUNS);
    assert_u64(t.rows[0].cell, 2);
}

static void a_slower_job_is_ruled_out(void **state)
{
    struct table t = {0};

    (void)state;
    add(&t, 0, 0, 1)->slowdown = 0.06;
    add(&t, 0, 0, 2)->slowdown = 0.05;
    add(&t, 50, 0, 3);
    assert_u64(decide(&t), 1);
    assert_int_equal(t.rows[0].step, CHOICE_SLOWS_JOB);
}

static void wrong_output_counts_twice(void **state)
{
    struct table t = {0};

    (void)state;
    add(&t, 0, 20, 1);
    add(&t, 30, 0, 9);
    add(&t, 30, 20, 1);
    assert_u64(decide(&t), 1);
    assert_int_equal(t.rows[0].step, CHOICE_LESS_SAFE);
}

static void less_lost_work_does_not_pay_for_the_first_wrong_output(void **state)
{
    struct table t = {0};

    (void)state;
    add(&t, 0, 1, 1);
    add(&t, 0, 0, 2);
    add(&t, 50, 0, 3);
    assert_u64(decide(&t), 1);
    assert_int_equal(t.rows[0].step, CHOICE_LESS_SAFE);
}

static void close_costs_go_by_preference(void **state)
{
    struct table t = {0};

    (void)state;
    add(&t, 0, 0, 106);
    add(&t, 0, 0, 104);
    add(&t, 0, 0, 100);
    assert_u64(decide(&t), 1);
    assert_int_equal(t.rows[0].step, CHOICE_COSTS_MORE);
    assert_int_equal(t.rows[2].step, CHOICE_EQUALLY_GOOD);
}

static void nothing_is_chosen_without_a_harmless_candidate(void **state)
{
    struct table t = {0};

    (void)state;
    add(&t, 50, 0, 1);
    struct choice_row *current = add(&t, 0, 0, 1);

    current->is_candidate = false;
    current->step = CHOICE_REJECTED;
    assert_u64(decide(&t), CHOICE_NONE);
    assert_int_equal(current->step, CHOICE_REJECTED);
}

static void accepted_duplicates_do_not_excuse_missing_rows(void **state)
{
    struct choice_cell cell = {0};

    (void)state;
    choice_count(&cell, MODEL_OUTCOME_WRONG_OUTPUT, true, false, true);
    assert_u64(cell.bad, 0);
    choice_count(&cell, MODEL_OUTCOME_WRONG_OUTPUT, true, true, true);
    assert_u64(cell.wrong, 1);
    // A failed run that has left rows is both, but one bad run.
    choice_count(&cell, MODEL_OUTCOME_FAILED, true, false, false);
    assert_u64(cell.failed, 1);
    assert_u64(cell.wrong, 2);
    assert_u64(cell.bad, 2);
    assert_u64(cell.runs, 3);
}

// The levels lie on both sides of every limit, and are few, so that rows often tie.
static void generate(struct table *t, uint64_t seed)
{
    static const uint32_t counts[] = {0, 0, 0, 0, 1, 3, 7, 90};
    static const double costs[] = {1, 1, 1.04, 1.06, 2};

    for (uint32_t r = 0; r < ROWS; r++) {
        uint64_t bits = 0;

        sim_random_peek(seed, 0, r, 0, &bits);
        add(t, 0, 0, costs[(bits >> 32) % 5]);
        for (struct choice_cell *c = t->cells[r]; c < t->cells[r] + CELLS; c++, bits >>= 6) {
            c->failed = counts[bits & 7];
            c->wrong = counts[bits >> 3 & 7];
            c->bad = c->failed + c->wrong;
        }
    }
}

static void every_choice_is_harmless_and_ignores_harmful_rows(void **state)
{
    uint32_t n_changes = 0;

    (void)state;
    for (uint64_t seed = 1; seed <= TABLES; seed++) {
        struct table t = {0};

        generate(&t, seed);
        const uint32_t chosen = decide(&t);

        assert_true(chosen < ROWS);
        for (uint32_t c = 0; c < CELLS; c++) {
            const struct choice_cell *now = &t.cells[ROWS - 1][c];

            assert_true(t.cells[chosen][c].bad <= now->bad + 6);
            assert_true(t.cells[chosen][c].wrong <= now->wrong + 2 + now->failed / 50);
        }
        for (uint32_t r = 0; r < ROWS; r++) {
            t.rows[r].is_candidate = !choice_rules_out(t.rows[r].step);
        }
        assert_u64(decide(&t), chosen);
        n_changes += chosen != ROWS - 1;
    }
    assert_true(n_changes > TABLES / 10);
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(failures_are_not_traded_for_wrong_output),
        cmocka_unit_test(one_failure_type_rules_a_row_out),
        cmocka_unit_test(a_slower_job_is_ruled_out),
        cmocka_unit_test(wrong_output_counts_twice),
        cmocka_unit_test(less_lost_work_does_not_pay_for_the_first_wrong_output),
        cmocka_unit_test(close_costs_go_by_preference),
        cmocka_unit_test(nothing_is_chosen_without_a_harmless_candidate),
        cmocka_unit_test(accepted_duplicates_do_not_excuse_missing_rows),
        cmocka_unit_test(every_choice_is_harmless_and_ignores_harmful_rows),
    };

    return check_main(argc, argv, "results_choose", tests);
}
