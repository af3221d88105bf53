// SPDX-License-Identifier: GPL-3.0-or-later
//
// The period and the ranking of a fleet, and the fixes that delay one of its jobs.
#include "check.h"

#include "commands/advise/fleet/answer.h"

#define HOUR INT64_C(3600000000000)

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
    static struct fleet_decision no_options;
    static struct hazard_finding remedy;

    memset(f, 0, sizeof *f);
    for (uint32_t i = 0; i < 3; i++) {
        struct fleet_facts *facts = &f->jobs[i].facts;

        f->jobs[i].name = names[i];
        f->jobs[i].decision = &no_options;
        facts->state = i == 0 ? FLEET_OUT : FLEET_JOB;
        facts->start_ns = 1000 * NS_PER_DAY + i;
        facts->end_ns = facts->start_ns + (i == 1 ? 6 * NS_PER_DAY + 1 : HOUR);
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
    f->answer = (struct fleet_answer){.jobs = f->jobs, .n_jobs = 3, .advice = &f->advice};
    f->advice.plan = (struct hazard_report){.findings = &remedy, .n_findings = 1};
}

static void the_period_is_whole_days(void **state)
{
    struct fleet f;

    (void)state;
    fleet_init(&f);
    assert_i64(fleet_recorded_period_ns(f.jobs, 3), 7 * NS_PER_DAY);
    assert_i64(fleet_recorded_period_ns(f.jobs, 1), NS_PER_DAY);
}

static void jobs_by_loss_and_lines_that_harm(void **state)
{
    struct fleet f;

    (void)state;
    fleet_init(&f);
    fleet_answer_find(&f.answer);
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
    fleet_answer_find(&f.answer);
    assert_int_equal(f.answer.n_harms, 0);
    fleet_answer_release(&f.answer);
    fleet_init(&f);
    f.jobs[2].cases[FLEET_WITHOUT].faultless_ns = 7 * HOUR;
    fleet_answer_find(&f.answer);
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
    fleet_answer_find(&f.answer);
    assert_int_equal(f.answer.order[0], 1);
    assert_int_equal(f.answer.n_harms, 0);
    fleet_answer_release(&f.answer);
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_period_is_whole_days),
        cmocka_unit_test(jobs_by_loss_and_lines_that_harm),
        cmocka_unit_test(failures_count_before_delay),
    };

    return check_main(argc, argv, "fleet", tests);
}
