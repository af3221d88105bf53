// SPDX-License-Identifier: GPL-3.0-or-later
//
// One line of progress covers all batches of a command.
#include "check.h"

#include "cli/progress.h"
#include "sim/time_units.h"

static void assert_line(const struct cli_progress *progress, uint64_t ended, uint64_t wanted,
                        int64_t elapsed_s, const char *expected)
{
    struct util_text text = {0};

    cli_progress_describe(progress, ended, wanted, progress->started_ns + elapsed_s * NS_PER_S,
                          &text);
    assert_string_equal(util_text_string(&text), expected);
    util_text_release(&text);
}

static void one_batch_is_exact(void **state)
{
    const struct cli_progress progress = {.counted = "runs", .started_ns = NS_PER_HOUR};

    (void)state;
    assert_line(&progress, 0, 400, 5, "0 of 400 runs");
    assert_line(&progress, 1, 400, 0, "1 of 400 runs");
    assert_line(&progress, 100, 400, 4, "100 of 400 runs, about 12 s left");
    assert_line(&progress, 100, 400, 200, "100 of 400 runs, about 10 min left");
    assert_line(&progress, 100, 400, 3600, "100 of 400 runs, about 3.0 h left");
    assert_line(&progress, 400, 400, 16, "400 of 400 runs");
}

static void earlier_and_later_batches_count(void **state)
{
    struct cli_progress progress = {
        .counted = "runs", .done = 150, .later = 850, .is_estimated = true};

    (void)state;
    cli_progress_begin_batch(&progress, 100);
    assert_line(&progress, 50, 100, 2, "200 of about 1000 runs, about 8 s left");
}

static void an_exceeded_estimate_leaves_a_reserve(void **state)
{
    struct cli_progress progress = {
        .counted = "runs", .done = 2000, .later = 30, .is_estimated = true};

    (void)state;
    cli_progress_begin_batch(&progress, 100);
    assert_line(&progress, 100, 100, 21, "2100 of about 2200 runs, about 1 s left");
}

static void work_without_a_unit_is_a_share(void **state)
{
    (void)state;
    assert_line(&(struct cli_progress){0}, 0, 0, 3, "0% done");
    assert_line(&(struct cli_progress){0}, 25, 100, 3, "25% done, about 9 s left");
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(one_batch_is_exact),
    cmocka_unit_test(earlier_and_later_batches_count),
    cmocka_unit_test(an_exceeded_estimate_leaves_a_reserve),
    cmocka_unit_test(work_without_a_unit_is_a_share),
};

int main(void)
{
    return cmocka_run_group_tests(tests, NULL, NULL);
}
