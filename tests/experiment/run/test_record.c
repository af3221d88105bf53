// SPDX-License-Identifier: GPL-3.0-or-later
//
// A run as bytes between processes: what is read is what was written, and cut bytes are no record.
#include "check.h"

#include "database/plan.h"
#include "experiment/run/record.h"
#include "tests/experiment/support_result.h"

static void write(struct support_run *s, struct util_text *bytes)
{
    support_run_init(s);
    support_fail_over(s, 600 * SUPPORT_S, MODEL_FAILOVER_RESTARTED, 0, 3);
    support_find(s, "R2", "H19", SUPPORT_S, "recovering twice differs");
    support_find(s, "T10", NULL, SUPPORT_S, "read twice");
    util_text_init(bytes);
    run_record_write(&s->run, bytes);
}

static void a_record_is_read_as_it_was_written(void **state)
{
    struct support_run s;
    struct util_text bytes;
    struct run_record record;
    struct run_value values[RUN_COLUMN_COUNT];

    (void)state;
    write(&s, &bytes);
    assert_true(run_record_read(&record, bytes.data, bytes.size));
    assert_text(record.facts.scenario, s.scenario.name);
    assert_memory_equal(record.facts.fingerprint, s.result.fingerprint, 16);
    assert_memory_equal(record.facts.layers, s.result.layers, sizeof(s.result.layers));
    run_columns_fill(&s.run, values);
    for (uint32_t i = 0; i < RUN_COLUMN_COUNT; i++) {
        assert_i64(record.facts.values[i].null, values[i].null);
        assert_i64(record.facts.values[i].value, values[i].value);
    }
    assert_u64(record.facts.n_failovers, s.result.n_failovers);
    assert_i64(record.failovers[1].at_ns, 600 * SUPPORT_S);
    assert_u64(record.facts.n_lost, 3);
    assert_u64(record.facts.n_findings, 2);
    assert_text(record.findings[0].hazard, "H19");
    assert_text(record.findings[1].hazard, "");
    assert_text(record.findings[1].message, "read twice");
    run_record_release(&record);
    util_text_release(&bytes);
}

static enum model_root_cause root_of_late_reports(const struct support_run *s)
{
    enum model_root_cause root = MODEL_ROOT_COUNT;
    struct util_text bytes = {0};
    struct run_record record;

    run_record_write(&s->run, &bytes);
    assert_true(run_record_read(&record, bytes.data, bytes.size));
    for (uint32_t i = 0; i < record.facts.n_lost; i++) {
        if (record.lost[i].cause == MODEL_CAUSE_WORKER_LATE) {
            root = record.lost[i].root;
        }
    }
    run_record_release(&record);
    util_text_release(&bytes);
    return root;
}

static void a_loss_has_the_known_issue_of_its_run(void **state)
{
    struct support_run s;

    (void)state;
    support_run_init(&s);
    support_lose(&s, 0, MODEL_CAUSE_WORKER_LATE, SUPPORT_S, 1);
    assert_u64(root_of_late_reports(&s), MODEL_ROOT_WAIT_SHORT);
    s.result.jobmanager.partition_report_bytes = UINT64_MAX;
    assert_u64(root_of_late_reports(&s), MODEL_ROOT_FRAME_SIZE);
    s.result.loss_roots[MODEL_CAUSE_WORKER_LATE] = MODEL_ROOT_REPORT_RACE;
    assert_u64(root_of_late_reports(&s), MODEL_ROOT_REPORT_RACE);
}

static void cut_bytes_are_no_record(void **state)
{
    struct support_run s;
    struct util_text bytes;
    struct run_record record;

    (void)state;
    write(&s, &bytes);
    for (size_t size = 0; size < bytes.size; size += 7) {
        assert_false(run_record_read(&record, bytes.data, size));
        run_record_release(&record);
    }
    util_text_release(&bytes);
}

static void states_have_names(void **state)
{
    (void)state;
    for (uint32_t i = 1; i < DATABASE_PLAN_STATES; i++) {
        const char *name = database_plan_state_name((enum database_plan_state)i);

        assert_u64(database_plan_state_find(name), i);
    }
    assert_u64(database_plan_state_find("nothing"), DATABASE_PLAN_NOT_MINE);
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(a_record_is_read_as_it_was_written),
    cmocka_unit_test(a_loss_has_the_known_issue_of_its_run),
    cmocka_unit_test(cut_bytes_are_no_record),
    cmocka_unit_test(states_have_names),
};

int main(int argc, char **argv)
{
    return check_main(argc, argv, "record", tests);
}
