// SPDX-License-Identifier: GPL-3.0-or-later
//
// Summaries of many runs and judgements of changes, from records made by hand.
#include "check.h"

#include <jansson.h>

#include "database/identity.h"
#include "experiment/run/many.h"
#include "experiment/statistics/compare.h"
#include "loader/sweep/sweep.h"
#include "tests/experiment/support_result.h"

#define RUNS 5u

struct fixture {
    struct scenario scenario;
    struct run_record records[2][RUNS];
    const struct run_record *pointers[2][RUNS];
    struct run_record_lost lost[RUNS];
    struct run_record_finding findings[RUNS];
    struct model_failover failovers[RUNS];
    uint64_t seeds[RUNS];
    const char *failures[RUNS];
};

static void set(struct run_record *record, uint32_t column, int64_t value)
{
    record->facts.values[column].value = value;
    record->facts.values[column].null = false;
}

// Run i is i s late, has lost 2 i s, and wrote 100 i bytes.
static void prepare(struct fixture *f)
{
    memset(f, 0, sizeof(*f));
    f->scenario.name = "made";
    f->scenario.preset = "kubernetes";
    f->scenario.config.profile = RECOUP_PROFILE_FLINK_1_20;
    for (uint32_t k = 0; k < 2; k++) {
        for (uint32_t i = 0; i < RUNS; i++) {
            struct run_record *r = &f->records[k][i];

            r->facts.state = MODEL_JOB_FINISHED;
            r->facts.expectations_met = true;
            set(r, RUN_COLUMN_job_delay_ns, (int64_t)i * SUPPORT_S);
            set(r, RUN_COLUMN_job_makespan_ns, (int64_t)(100 + i) * SUPPORT_S);
            set(r, RUN_COLUMN_job_faultless_makespan_ns, 100 * SUPPORT_S);
            set(r, RUN_COLUMN_job_lost_work_ns, 2 * (int64_t)i * SUPPORT_S);
            set(r, RUN_COLUMN_io_event_store_bytes, 100 * (int64_t)i);
            f->pointers[k][i] = r;
        }
    }
    for (uint32_t i = 0; i < RUNS; i++) {
        f->seeds[i] = 10 + i;
        f->lost[i].cause = i < 2 ? MODEL_CAUSE_NOT_RECORDED : MODEL_CAUSE_RUNNING_AT_CRASH;
        f->lost[i].ns = 2 * (int64_t)i * SUPPORT_S;
        f->lost[i].attempts = i;
        f->records[0][i].lost = &f->lost[i];
        f->records[0][i].facts.n_lost = 1;
        f->failovers[i].finished_recovered = 7;
        f->records[0][i].failovers = &f->failovers[i];
        f->records[0][i].facts.n_failovers = i > 0 ? 1 : 0;
    }
}

static struct run_many many_of(struct fixture *f)
{
    return (struct run_many){.scenario = &f->scenario,
                             .seeds = f->seeds,
                             .records = f->pointers[0],
                             .failures = f->failures,
                             .n = RUNS,
                             .asked = RUNS,
                             .version = "0",
                             .command = "recoup run made.yaml"};
}

static void a_summary_counts_what_there_is(void **state)
{
    static struct fixture f;
    struct run_many_summary s;

    (void)state;
    prepare(&f);
    f.records[0][3].facts.state = MODEL_JOB_TIMEOUT;
    f.records[0][3].facts.expectations_met = false;
    f.records[0][4].findings = &f.findings[0];
    f.records[0][4].facts.n_findings = 2;
    (void)snprintf(f.findings[0].invariant, sizeof(f.findings[0].invariant), "R2");
    f.findings[1] = f.findings[0]; // the same twice in one run counts once
    f.pointers[0][2] = NULL;
    f.failures[2] = "its process died of signal 9";
    struct run_many many = many_of(&f);
    stats_many_summarize(&many, &s);
    assert_u64(s.n, 4);
    assert_u64(s.failed, 1);
    assert_u64(s.failed_seed, 12);
    assert_u64(s.states[MODEL_JOB_FINISHED], 3);
    assert_u64(s.states[MODEL_JOB_TIMEOUT], 1);
    assert_u64(s.censored, 1);
    assert_u64(s.unmet, 1);
    assert_u64(s.unmet_seed, 13);
    assert_u64(s.hit, 3);
    assert_u64(s.worst_seed, 13); // it is worse not to finish than to be late
    assert_u64(s.n_findings, 1);
    assert_u64(s.findings[0].runs, 1);
    assert_u64(s.findings[0].seed, 14);
    assert_u64(s.overall.costs[RUN_COST_DELAY].n,
               3); // who does not finish is not late by any time
    assert_u64(s.overall.costs[RUN_COST_MAKESPAN].n, 3); // a failed run has no duration
    assert_i64(s.overall.costs[RUN_COST_DELAY].max, 4 * SUPPORT_S);
    assert_i64(s.overall.costs[RUN_COST_KEPT].max, 7);
    assert_i64(s.overall.costs[RUN_COST_KEPT].min, 0);
    assert_u64(s.causes[MODEL_CAUSE_NOT_RECORDED].runs, 1);
    assert_i64(s.causes[MODEL_CAUSE_RUNNING_AT_CRASH].total_ns, 14 * SUPPORT_S);
    assert_u64(s.causes[MODEL_CAUSE_RUNNING_AT_CRASH].attempts, 7);
}

static void the_page_tells_who_does_not_finish(void **state)
{
    static struct fixture f;
    struct run_many_summary s;
    struct util_style style = {.width = 300};
    struct util_text text;

    (void)state;
    prepare(&f);
    struct run_many many = many_of(&f);
    util_text_init(&text);
    f.records[0][1].facts.state = MODEL_JOB_FAILED;
    set(&f.records[0][1], RUN_COLUMN_job_delay_ns, -50 * SUPPORT_S);
    stats_many_summarize(&many, &s);
    run_many_report(&many, &s, &style, &text);
    assert_non_null(strstr(util_text_string(&text),
                           "1 of 5 runs failed. Mean per run: effective delay 22 +/- 55 s"));
    for (uint32_t i = 0; i < RUNS; i++) {
        f.records[0][i].facts.state = MODEL_JOB_FAILED;
    }
    util_text_clear(&text);
    stats_many_summarize(&many, &s);
    run_many_report(&many, &s, &style, &text);
    assert_non_null(strstr(util_text_string(&text), "5 of 5 runs failed"));
    util_text_release(&text);
}

static void the_json_is_well_formed(void **state)
{
    static struct fixture f;
    struct run_many_summary s;
    struct util_text text;

    (void)state;
    prepare(&f);
    f.pointers[0][2] = NULL;
    f.failures[2] = "died";
    struct run_many many = many_of(&f);
    util_text_init(&text);
    stats_many_summarize(&many, &s);
    run_many_json(&many, &s, &text);
    json_t *json = json_loads(util_text_string(&text), JSON_REJECT_DUPLICATES, NULL);
    assert_non_null(json);
    json_t *run = json_array_get(json_object_get(json, "runs"), 2);
    assert_text(json_string_value(json_object_get(run, "failure")), "died");
    json_t *delay =
        json_object_get(json_object_get(json_object_get(json, "summary"), "metrics"), "delay_ns");
    assert_i64(json_integer_value(json_object_get(delay, "mean")), 2 * SUPPORT_S);
    assert_i64(json_integer_value(json_object_get(delay, "p50")), 2 * SUPPORT_S);
    json_decref(json);
    util_text_release(&text);
}

// A sweep's point and a single run of the same scenario are one point in a database.
static void points_of_sweeps_and_runs_have_one_key(void **state)
{
    struct support_run s;
    char of_run[DATABASE_KEY_SIZE];
    char of_sweep[SCENARIO_SWEEP_KEY_SIZE];

    (void)state;
    support_run_init(&s);
    database_point_key(&s.run, of_run);
    scenario_point_key(s.scenario.canonical, of_sweep);
    assert_text(of_run, of_sweep);
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_summary_counts_what_there_is),
        cmocka_unit_test(the_page_tells_who_does_not_finish),
        cmocka_unit_test(the_json_is_well_formed),
        cmocka_unit_test(points_of_sweeps_and_runs_have_one_key),
    };
    return check_main(argc, argv, "many", tests);
}
