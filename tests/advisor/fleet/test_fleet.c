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
        {"each JobManager 0.2 a month", 0.2}, {" each  jobmanager 3 per week ", 3 * 30 / 7.0},
        {"each JobManager 1 an hour", 720},   {"each JobManager 6 a year", 0.5},
        {"each JobManager 0 a month", 0},     {"each JobManager inf a month", 0},
        {"each JobManager 1e3 a month", 0},   {"each JobManager 1.2.3 a month", 0},
        {"each JobManager 1 a months ago", 0}, {"each worker 1 a month", 0},
        {"each JobManager", 0},               {"", 0},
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
    struct advise_remedy remedy;
    struct fleet_answer answer;
};

static void fleet_init(struct fleet *f)
{
    static char names[3][2] = {"a", "b", "c"};

    memset(f, 0, sizeof *f);
    for (uint32_t i = 0; i < 3; i++) {
        struct fleet_facts *facts = &f->jobs[i].facts;

        f->jobs[i].name = names[i];
        facts->state = i == 0 ? FLEET_OUT : FLEET_TRIED;
        facts->start_ns = 1000 * FLEET_NS_PER_DAY + i;
        facts->end_ns = facts->start_ns + (i == 1 ? 6 * FLEET_NS_PER_DAY + 1 : HOUR);
        facts->makespan_ns = i * HOUR;
        facts->n_cases = FLEET_WITHOUT + 1;
        for (uint32_t c = 0; c < facts->n_cases; c++) {
            facts->cases[c] = (struct fleet_case){.runs = 20,
                                                  .unfinished = c == FLEET_TODAY ? 10 : 0,
                                                  .undisturbed_ns = HOUR,
                                                  .delay_ns = HOUR,
                                                  .lost_ns = c == FLEET_TODAY ? 70 * HOUR : 0};
        }
    }
    f->jobs[2].facts.cases[FLEET_WITHOUT].later_ns = -HOUR;
    f->answer = (struct fleet_answer){.jobs = f->jobs, .n_jobs = 3, .crashes_a_month = 12,
                                      .advice = {.remedies = &f->remedy, .n_remedies = 1}};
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
    f.jobs[2].facts.cases[FLEET_LINES].undisturbed_ns += HOUR;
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
    f.jobs[2].facts.cases[FLEET_WITHOUT].later_sd_ns = 2 * HOUR;
    assert_true(fleet_answer_find(&f.answer));
    assert_int_equal(f.answer.n_harms, 0);
    fleet_answer_release(&f.answer);
    fleet_init(&f);
    f.jobs[2].facts.cases[FLEET_WITHOUT].undisturbed_ns = 7 * HOUR;
    assert_true(fleet_answer_find(&f.answer));
    assert_int_equal(f.answer.n_harms, 0);
    fleet_answer_release(&f.answer);
}

// However rare crashes are, a line that harms a job is not said to change nothing.
static void rare_crashes_leave_a_line_its_worth(void **state)
{
    static const char keys[] = "heartbeat.timeout: 40 s\n";
    static const struct {
        int64_t other_later_ns; // of job b, which runs half as long as c
        const char *words;
    } cases[] = {{0, "K8S-RACE: costs 40 min of delay a crash"},
                 {2 * HOUR, "K8S-RACE: saves other jobs what it costs those below"}};
    const struct results_style style = {.width = 200};
    struct config_file file;

    (void)state;
    assert_int_equal(config_parse(&file, "config.yaml", keys, strlen(keys)), CONFIG_OK);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct results_text text;
        struct fleet f;

        fleet_init(&f);
        f.answer.crashes_a_month = 1e-9;
        f.answer.crashes = "hardly ever";
        f.answer.database = "jobs.db";
        f.answer.advice.file = &file;
        f.answer.advice.config = &file.configs[0];
        f.remedy.sure = ADVISE_SEEN;
        f.remedy.finding.rule = doctor_rule_find("K8S-RACE");
        f.remedy.finding.lines[0].key = "heartbeat.timeout";
        f.remedy.finding.n_lines = 1;
        f.jobs[1].facts.cases[FLEET_WITHOUT].later_ns = cases[i].other_later_ns;
        assert_true(fleet_answer_find(&f.answer));
        results_text_init(&text);
        fleet_text(&f.answer, &style, &text);
        assert_non_null(strstr(results_text_string(&text), cases[i].words));
        assert_non_null(strstr(results_text_string(&text), "Harmful: "));
        results_text_release(&text);
        fleet_answer_release(&f.answer);
    }
    config_release(&file);
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(rates_of_any_unit),
        cmocka_unit_test(periods),
        cmocka_unit_test(crashes_strike_in_proportion_to_time),
        cmocka_unit_test(slower_jobs_cost_without_a_crash),
        cmocka_unit_test(jobs_by_loss_and_lines_that_harm),
        cmocka_unit_test(rare_crashes_leave_a_line_its_worth),
    };

    return check_main(argc, argv, "fleet", tests);
}
