// SPDX-License-Identifier: GPL-3.0-or-later
//
// The decision, on tables that are written down or generated. Nothing is simulated.
#include "check.h"

#include "experiment/choose.h"
#include "sim/random.h"

#define WRONG_RUN(how, why, lacks)                                                                 \
    (&(struct run_observation){                                                                    \
        .outcome = (how), .cause = (why), .has_wrong_output = true, .lacks_rows = (lacks)})

#define RUNS 200u
#define CELLS 3u
#define ROWS 6u
#define TABLES 1000u

struct table {
    struct choice_cell cells[ROWS][CELLS];
    struct choice_row rows[ROWS];
    enum model_root_cause causes[ROWS]; // of their wrong output
    uint32_t n_rows;
};

// Adds a row with these runs in every cell. Its wrong output is in finished runs.
static struct choice_row *add(struct table *t, uint32_t failed, uint32_t silent, double cost)
{
    struct choice_cell *cells = t->cells[t->n_rows];

    for (uint32_t c = 0; c < CELLS; c++) {
        cells[c] = (struct choice_cell){.runs = RUNS,
                                        .failed = failed,
                                        .wrong = silent,
                                        .silent = silent,
                                        .bad = failed + silent};
    }
    t->causes[t->n_rows] = MODEL_ROOT_SINK_TWICE;
    t->rows[t->n_rows] = (struct choice_row){.cells = cells, .cost = cost, .is_candidate = true};
    return &t->rows[t->n_rows++];
}

// Lets failed runs of the last row leave rows behind.
static void leave_rows(struct table *t, uint32_t runs)
{
    for (uint32_t c = 0; c < CELLS; c++) {
        t->cells[t->n_rows - 1][c].wrong += runs;
    }
}

// Gives each cell runs with its counts. The first runs fail, and the last finish with duplicates.
static void add_runs(struct table *t)
{
    static struct run_observation runs[ROWS][CELLS][RUNS];

    for (uint32_t r = 0; r < t->n_rows; r++) {
        for (uint32_t c = 0; c < CELLS; c++) {
            struct choice_cell *cell = &t->cells[r][c];

            cell->sample = (struct rating_cell){runs[r][c], RUNS, false};
            for (uint32_t i = 0; i < RUNS; i++) {
                struct run_observation *run = &runs[r][c][i];

                run->seed = i;
                run->has_wrong_output = RUNS - i <= cell->silent;
                run->outcome = run->has_wrong_output ? MODEL_OUTCOME_WRONG_OUTPUT
                               : i < cell->failed    ? MODEL_OUTCOME_FAILED
                                                     : MODEL_OUTCOME_FINISHED;
                run->cause = t->causes[r];
            }
        }
    }
}

// The last row is the current one.
static uint32_t decide(struct table *t)
{
    add_runs(t);
    return choose(t->rows, t->n_rows, CELLS, t->n_rows - 1);
}

static void no_row_is_clearly_worse_than_a_rejected_current_one(void **state)
{
    (void)state;
    for (uint32_t failed = 95; failed <= RUNS; failed += RUNS - 95) {
        struct table t = {0};

        add(&t, failed, 0, 1);
        *add(&t, 90, 0, 1) = (struct choice_row){.cells = t.cells[1], .step = CHOICE_REJECTED};
        assert_u64(decide(&t), failed == RUNS ? CHOICE_NONE : 0);
        assert_int_equal(t.rows[0].step, failed == RUNS ? CHOICE_MORE_FAILURES : CHOICE_CHOSEN);
    }
}

static void one_run_with_another_cause_than_the_sink_is_too_many(void **state)
{
    struct table t = {0};

    (void)state;
    add(&t, 0, 0, 1);
    add(&t, 100, 0, 2);
    add(&t, RUNS, 0, 3);
    leave_rows(&t, 50);
    t.cells[0][1].wrong = t.cells[0][1].silent = 1;
    assert_u64(decide(&t), 0);
    t.causes[0] = MODEL_ROOT_UNKNOWN;
    assert_u64(decide(&t), 1);
    assert_int_equal(t.rows[0].step, CHOICE_ADDS_WRONG_OUTPUT);
    assert_u64(t.rows[0].cell, 1);
    assert_int_equal(t.rows[2].step, CHOICE_MORE_WRONG_OUTPUT);
    // Without a current row, the first step is skipped.
    assert_u64(choose(t.rows, t.n_rows, CELLS, CHOICE_NONE), 0);
}

static void a_rule_can_show_what_no_run_does(void **state)
{
    struct table t = {0};

    (void)state;
    add(&t, 0, 0, 1)->risks_output = true;
    add(&t, RUNS, 0, 3);
    assert_u64(decide(&t), 1);
    assert_int_equal(t.rows[0].step, CHOICE_ADDS_WRONG_OUTPUT);
}

static void wrong_runs_must_not_clearly_rise_under_any_type(void **state)
{
    for (uint32_t silent = 66; silent <= 67; silent++) {
        struct table t = {0};

        (void)state;
        add(&t, 0, 50, 1);
        add(&t, 130, 60, 1);
        t.cells[0][2].wrong = t.cells[0][2].silent = silent;
        assert_u64(decide(&t), silent == 66 ? 0 : 1);
    }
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

static void wrong_output_comes_before_failures(void **state)
{
    struct table t = {0};

    (void)state;
    add(&t, 0, 52, 1);
    add(&t, 30, 52, 9);
    add(&t, 90, 20, 1);
    leave_rows(&t, 20);
    add(&t, 100, 52, 1);
    t.cells[0][1].wrong++;
    assert_u64(decide(&t), 1);
    assert_int_equal(t.rows[0].step, CHOICE_MORE_WRONG_OUTPUT);
    assert_u64(t.rows[0].cell, 1);
}

static void a_failure_in_place_of_silent_duplicates_is_no_loss(void **state)
{
    (void)state;
    for (uint32_t failed = 70; failed <= 80; failed += 10) {
        struct table t = {0};

        add(&t, failed, 40, 1);
        leave_rows(&t, 20);
        add(&t, 50, 60, 1);
        assert_u64(decide(&t), failed == 70 ? 0 : 1);
    }
}

static void less_lost_work_does_not_pay_for_wrong_output_without_a_current_row(void **state)
{
    struct table t = {0};

    (void)state;
    add(&t, 0, 0, 1);
    add(&t, 2, 0, 3);
    t.cells[0][2].wrong = t.cells[0][2].silent = 1;
    assert_u64(choose(t.rows, t.n_rows, CELLS, CHOICE_NONE), 1);
    assert_int_equal(t.rows[0].step, CHOICE_RARE_WRONG_OUTPUT);
    assert_u64(t.rows[0].cell, 2);
}

static void the_owner_decides_on_over_five_points_or_a_fifth_of_the_cost(void **state)
{
    struct table t = {0};
    const struct choice_row *accepting = add(&t, 20, 0, 79);

    (void)state;
    assert_false(choice_needs_owner(add(&t, 30, 0, 98), accepting, CELLS));
    assert_true(choice_needs_owner(add(&t, 32, 0, 79), accepting, CELLS));
    assert_true(choice_needs_owner(add(&t, 20, 0, 100), accepting, CELLS));
}

static void less_delay_decides_between_equal_costs(void **state)
{
    struct table t = {0};

    (void)state;
    add(&t, 0, 0, 89)->delay = 595;
    add(&t, 0, 0, 90)->delay = 560;
    add(&t, 0, 0, 99)->delay = 100;
    add(&t, 0, 0, 89);
    assert_u64(decide(&t), 0);
    t.rows[1].delay = 504;
    assert_u64(decide(&t), 1);
    assert_int_equal(t.rows[0].step, CHOICE_EQUALLY_GOOD);
}

static void the_failures_of_one_type_decide_before_the_delay(void **state)
{
    struct table t = {0};

    (void)state;
    add(&t, 0, 0, 100)->delay = 100;
    add(&t, 0, 0, 101)->delay = 200;
    add(&t, 0, 0, 200);
    t.cells[0][1].failed = 2;
    assert_u64(decide(&t), 0);
    t.cells[0][1].failed = 7;
    t.cells[1][0].failed = t.cells[2][0].failed = 1; // the means are then within one point
    assert_u64(decide(&t), 1);
    t.rows[1].cost = 106;
    assert_u64(decide(&t), 0);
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
    add(&t, 0, 7, 1);
    struct choice_row *current = add(&t, 0, 0, 1);

    current->is_candidate = false;
    current->step = CHOICE_REJECTED;
    assert_u64(decide(&t), CHOICE_NONE);
    assert_int_equal(current->step, CHOICE_REJECTED);
}

static void accepted_duplicates_do_not_excuse_missing_rows(void **state)
{
    struct choice_cell cell = {.accepted_causes = rating_with_duplicates(0, true)};

    (void)state;
    choice_count(&cell, WRONG_RUN(MODEL_OUTCOME_WRONG_OUTPUT, MODEL_ROOT_SINK_TWICE, false));
    assert_u64(cell.bad, 0);
    choice_count(&cell, WRONG_RUN(MODEL_OUTCOME_WRONG_OUTPUT, MODEL_ROOT_SINK_TWICE, true));
    assert_u64(cell.wrong, 1);
    // A failed run that has left rows is both, but one bad run.
    cell.accepted_causes = 0;
    choice_count(&cell, WRONG_RUN(MODEL_OUTCOME_FAILED, MODEL_ROOT_SINK_TWICE, false));
    assert_u64(cell.failed, 1);
    assert_u64(cell.wrong, 2);
    assert_u64(cell.silent, 1);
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
            c->silent = r % 2 == 0 ? c->wrong : 0;
        }
    }
}

static void a_job_always_gets_a_choice_within_the_limits(void **state)
{
    uint32_t n_changes = 0;

    (void)state;
    for (uint64_t seed = 1; seed <= TABLES; seed++) {
        struct table t = {0};

        generate(&t, seed);
        const uint32_t chosen = decide(&t);

        assert_true(chosen < ROWS);
        const struct choice_shares now = choice_mean(t.cells[ROWS - 1], CELLS);
        const struct choice_shares then = choice_mean(t.cells[chosen], CELLS);

        for (uint32_t c = 0; c < CELLS; c++) {
            assert_true(t.cells[chosen][c].silent < 7); // the current row has none
        }
        assert_true(then.wrong <= 1.25 * now.wrong + 0.0101);
        n_changes += chosen != ROWS - 1;
    }
    assert_true(n_changes > TABLES / 10);
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_row_is_clearly_worse_than_a_rejected_current_one),
        cmocka_unit_test(one_run_with_another_cause_than_the_sink_is_too_many),
        cmocka_unit_test(a_rule_can_show_what_no_run_does),
        cmocka_unit_test(wrong_runs_must_not_clearly_rise_under_any_type),
        cmocka_unit_test(a_slower_job_is_ruled_out),
        cmocka_unit_test(wrong_output_comes_before_failures),
        cmocka_unit_test(a_failure_in_place_of_silent_duplicates_is_no_loss),
        cmocka_unit_test(the_owner_decides_on_over_five_points_or_a_fifth_of_the_cost),
        cmocka_unit_test(less_lost_work_does_not_pay_for_wrong_output_without_a_current_row),
        cmocka_unit_test(less_delay_decides_between_equal_costs),
        cmocka_unit_test(the_failures_of_one_type_decide_before_the_delay),
        cmocka_unit_test(close_costs_go_by_preference),
        cmocka_unit_test(nothing_is_chosen_without_a_harmless_candidate),
        cmocka_unit_test(accepted_duplicates_do_not_excuse_missing_rows),
        cmocka_unit_test(a_job_always_gets_a_choice_within_the_limits),
    };

    return check_main(argc, argv, "choose", tests);
}
