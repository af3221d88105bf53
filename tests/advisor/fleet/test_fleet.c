// SPDX-License-Identifier: GPL-3.0-or-later
//
// Rates as people say them, and what they make of the costs of single crashes.
#include "check.h"

#include "advisor/fleet/answer.h"

#define HOUR INT64_C(3600000000000)

static void rates_of_any_unit(void **state)
{
    static const struct {
        const char *text;
        double a_month; // 0: refused
    } cases[] = {
        {"each JobManager 0.2 a month", 0.2},
        {" each  jobmanager 3 per week ", 3 * 30 / 7.0},
        {"each JobManager 1 an hour", 720},
        {"each JobManager 6 a year", 0.5},
        {"each JobManager 0 a month", 0},
        {"each JobManager inf a month", 0},
        {"each JobManager 1e3 a month", 0},
        {"each JobManager 1.2.3 a month", 0},
        {"each JobManager 1 a months ago", 0},
        {"each worker 1 a month", 0},
        {"each JobManager", 0},
        {"", 0},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        double found = 0;

        assert_int_equal(fleet_read_crashes(cases[i].text, &found), cases[i].a_month > 0);
        assert_near(found, cases[i].a_month, 1e-9);
    }
}

static void periods(void **state)
{
    int64_t found = 0;

    (void)state;
    assert_true(fleet_read_period("7 days", &found));
    assert_i64(found, 7 * FLEET_NS_PER_DAY);
    assert_true(fleet_read_period("1 month", &found));
    assert_i64(found, FLEET_NS_PER_MONTH);
    assert_false(fleet_read_period("7", &found));
    assert_false(fleet_read_period("0 days", &found));
    assert_false(fleet_read_period("7 days long", &found));
    assert_false(fleet_read_period("999999 years", &found));
}

// Three jobs of a week, the first of them no job, and a remedy that costs the last one an hour.
struct fleet {
    struct fleet_job jobs[3];
    struct fleet_case cases[3][FLEET_WITHOUT + 1];
    struct advice advice;
    struct fleet_answer answer;
};

static void fleet_init(struct fleet *f)
{
    static char names[3][2] = {"a", "b", "c"};

    memset(f, 0, sizeof *f);
    for (uint32_t i = 0; i < 3; i++) {
        struct fleet_facts *facts = &f->jobs[i].facts;

        f->jobs[i].name = names[i];
        facts->state = i == 0 ? FLEET_OUT : FLEET_JOB;
        facts->start_ns = 1000 * FLEET_NS_PER_DAY + i;
        facts->end_ns = facts->start_ns + (i == 1 ? 6 * FLEET_NS_PER_DAY + 1 : HOUR);
        facts->makespan_ns = i * HOUR;
        f->jobs[i].cases = i == 0 ? NULL : f->cases[i];
        for (uint32_t c = 0; c <= FLEET_WITHOUT; c++) {
            f->cases[i][c] = (struct fleet_case){.runs = 20,
                                                 .unfinished = c == FLEET_TODAY ? 10 : 0,
                                                 .faultless_ns = HOUR,
                                                 .delay_ns = HOUR,
                                                 .lost_ns = c == FLEET_TODAY ? 70 * HOUR : 0};
        }
    }
    f->jobs[2].cases[FLEET_WITHOUT].later_ns = -HOUR;
    f->answer = (struct fleet_answer){
        .jobs = f->jobs, .n_jobs = 3, .crashes_a_month = 12, .advice = &f->advice};
    f->advice.plan.n_findings = 1;
}

// Job c runs 2 h a week, so that 12 a month on a JobManager that always runs strike it 1 / 7 times.
static void crashes_strike_in_proportion_to_time(void **state)
{
    struct fleet f;
    struct fleet_monthly m;

    (void)state;
    fleet_init(&f);
    assert_true(fleet_answer_find(&f.answer));
    assert_i64(f.answer.period_ns, 7 * FLEET_NS_PER_DAY);
    m = fleet_monthly_of(&f.answer, &f.jobs[2], FLEET_TODAY);
    assert_near(m.crashes, 1 / 7.0, 1e-9);
    assert_near(m.unfinished, 0.5 / 7, 1e-9);
    assert_near(m.lost_ns / (double)HOUR, 10, 1e-9);
    assert_near(m.delay_ns / (double)HOUR, 1 / 7.0, 1e-9);
    assert_near(f.answer.total[FLEET_TODAY].lost_ns / (double)HOUR, 15, 1e-9);
    assert_near(f.answer.total[FLEET_LINES].lost_ns, 0, 1e-9);
    fleet_answer_release(&f.answer);
}

// Lines that slow a job down cost that in every run, also without a crash.
static void slower_jobs_cost_without_a_crash(void **state)
{
    struct fleet f;
    struct fleet_monthly m;

    (void)state;
    fleet_init(&f);
    f.jobs[2].cases[FLEET_LINES].faultless_ns += HOUR;
    f.answer.period_ns = FLEET_NS_PER_DAY;
    assert_true(fleet_answer_find(&f.answer));
    m = fleet_monthly_of(&f.answer, &f.jobs[2], FLEET_LINES);
    assert_near(m.delay_ns / (double)HOUR, 30 + 1, 1e-9);
    fleet_answer_release(&f.answer);
}

static void jobs_by_loss_and_lines_that_harm(void **state)
{
    struct fleet f;

    (void)state;
    fleet_init(&f);
    assert_true(fleet_answer_find(&f.answer));
    assert_int_equal(f.answer.n_order, 2);
    assert_int_equal(f.answer.order[0], 2);
    assert_int_equal(f.answer.order[1], 1);
    assert_int_equal(f.answer.n_harms, 1);
    assert_int_equal(f.answer.harms[0].job, 2);
    assert_i64(f.answer.harms[0].later_ns, HOUR);
    fleet_answer_release(&f.answer);
    // The delays of single crashes scatter, or a rare crash without the line may cost more.
    fleet_init(&f);
    f.jobs[2].cases[FLEET_WITHOUT].later_sd_ns = 2 * HOUR;
    assert_true(fleet_answer_find(&f.answer));
    assert_int_equal(f.answer.n_harms, 0);
    fleet_answer_release(&f.answer);
    fleet_init(&f);
    f.jobs[2].cases[FLEET_WITHOUT].faultless_ns = 7 * HOUR;
    assert_true(fleet_answer_find(&f.answer));
    assert_int_equal(f.answer.n_harms, 0);
    fleet_answer_release(&f.answer);
}

static void failures_count_before_delay(void **state)
{
    struct fleet f;

    (void)state;
    fleet_init(&f);
    f.cases[2][FLEET_TODAY].unfinished = 0;
    f.cases[2][FLEET_WITHOUT].unfinished = 1;
    assert_true(fleet_answer_find(&f.answer));
    assert_int_equal(f.answer.order[0], 1);
    assert_int_equal(f.answer.n_harms, 0);
    fleet_answer_release(&f.answer);
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(rates_of_any_unit),
        cmocka_unit_test(periods),
        cmocka_unit_test(crashes_strike_in_proportion_to_time),
        cmocka_unit_test(slower_jobs_cost_without_a_crash),
        cmocka_unit_test(jobs_by_loss_and_lines_that_harm),
        cmocka_unit_test(failures_count_before_delay),
    };

    return check_main(argc, argv, "fleet", tests);
}
