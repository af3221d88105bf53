// SPDX-License-Identifier: GPL-3.0-or-later
//
// The table of `recoup advise`: what an end of the JobManager costs, today and with the lines.
#include "check.h"

#include "advisor/advise/answer.h"

#define MINUTE INT64_C(60000000000)

// The row of killed JobManagers, whose worst one ends the job so late today and with the line.
static void check_row(int64_t today_ns, int64_t with_ns, const char *end)
{
    static struct doctor_report report; // too large for the stack of a small system
    static struct scenario job = {.name = "nightly"};
    const struct results_style style = {.width = 80};
    struct advise_remedy remedy = {.sure = ADVISE_SEEN};
    struct advise_answer answer = {.job = &job, .job_path = "nightly.yaml", .note = "",
                                   .report = &report, .remedies = &remedy, .n_remedies = 1,
                                   .seeds = 40, .command = "recoup"};
    struct results_text text;

    remedy.finding.rule = doctor_rule_find("REG-TWICE");
    remedy.finding.lines[0].key = "cluster.registration.initial-timeout";
    remedy.finding.n_lines = 1;
    for (int death = 0; death < ADVISE_DEATHS; death++) {
        answer.costs[death][ADVISE_TODAY] =
            (struct advise_cost){.runs = 40, .median_ns = 5 * MINUTE, .worst_ns = today_ns};
        answer.costs[death][ADVISE_LINES] =
            (struct advise_cost){.runs = 40, .median_ns = 5 * MINUTE, .worst_ns = with_ns};
    }
    results_text_init(&text);
    advise_text(&answer, &style, &text);
    const char *row = strstr(results_text_string(&text), "\nkilled: ");
    assert_non_null(row);
    assert_non_null(strstr(row, end));
    assert_true(strstr(row, end) < strstr(row, "\nstopped: "));
    results_text_release(&text);
}

// One crash of many may cost a day today and none with the lines, without a clear mean.
static void a_disaster_that_goes_is_shown(void **state)
{
    (void)state;
    check_row(12 * MINUTE, 11 * MINUTE, "about the same");
    check_row(0, 0, "about the same");
    check_row(40 * 60 * MINUTE, 12 * MINUTE, "5 min late, worst 12 min");
    check_row(12 * MINUTE, 40 * 60 * MINUTE, "5 min late, worst 40 h 00");
}

// A job that hangs is no failure: whoever waits for its alarm waits for ever.
static void a_job_that_hangs_is_told_as_such(void **state)
{
    static const struct {
        uint32_t unfinished, hung;
        const char *headline, *row;
    } cases[] = {
        {3, 0, "the whole job can FAIL (3 of 40).", "3 of 40 FAIL, else 5 min"},
        {3, 3, "the whole job can HANG (3 of 40).", "3 of 40 HANG, else 5 min"},
        {3, 1, "the whole job can FAIL or hang (3 of 40).", "3 of 40 FAIL or hang\n"},
        {40, 40, "the whole job HANGS.", "  HANGS\n"},
        {40, 7, "the whole job FAILS or hangs.", "  FAILS or hangs\n"},
    };

    (void)state;
    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        static struct doctor_report report;
        static struct scenario job = {.name = "n"};
        const struct results_style style = {.width = 100};
        struct advise_answer answer = {.job = &job, .job_path = "n.yaml", .note = "",
                                       .report = &report, .seeds = 40, .command = "recoup"};
        struct results_text text;

        answer.costs[ADVISE_KILLED][ADVISE_TODAY] =
            (struct advise_cost){.runs = 40, .unfinished = cases[i].unfinished,
                                 .hung = cases[i].hung, .median_ns = 5 * MINUTE};
        answer.costs[ADVISE_STOPPED][ADVISE_TODAY] = answer.costs[ADVISE_KILLED][ADVISE_TODAY];
        results_text_init(&text);
        advise_text(&answer, &style, &text);
        assert_non_null(strstr(results_text_string(&text), cases[i].headline));
        if (strstr(results_text_string(&text), cases[i].row) == NULL) {
            fail_msg("'%s' is not in:\n%s", cases[i].row, results_text_string(&text));
        }
        results_text_release(&text);
    }
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_disaster_that_goes_is_shown),
        cmocka_unit_test(a_job_that_hangs_is_told_as_such),
    };

    return check_main(argc, argv, "advise_text", tests);
}
