// SPDX-License-Identifier: GPL-3.0-or-later
//
// The page for people against committed pages. With RECOUP_REWRITE=1 in the environment the pages
// are written anew instead; the difference is committed only if it can be explained.
#include "check.h"

#include "experiment/run/report.h"
#include "tests/experiment/support_result.h"

static const struct util_style wide = {.utf8 = true, .color = false, .width = 80};
static const struct util_style plain = {.utf8 = false, .color = false, .width = 80};

static void rewrite(const char *path, const char *page)
{
    FILE *file = fopen(path, "wb");

    assert_non_null(file);
    assert_true(fputs(page, file) >= 0);
    assert_i64(fclose(file), 0);
}

// Lines are no longer than the width, but for the last, which is to be pasted.
static void assert_fits(const char *page, uint32_t width, uint32_t lines_max)
{
    uint32_t lines = 0;
    uint32_t columns = 0;
    bool pasted = strncmp(page, "Reproduce ", 10) == 0;

    for (const char *c = page; *c != '\0'; c++) {
        if (*c == '\n') {
            if (!pasted && columns > width) {
                print_error("line %u has %u columns\n%s", lines + 1, columns, page);
            }
            assert_true(pasted || columns <= width);
            assert_true(c == page || c[-1] != ' ');
            lines++;
            columns = 0;
            pasted = strncmp(c + 1, "Reproduce ", 10) == 0;
        } else {
            columns += ((unsigned char)*c & 0xc0) != 0x80;
        }
    }
    assert_true(lines <= lines_max);
}

static void assert_page(const struct support_run *s, const struct util_style *style,
                        const char *name)
{
    struct util_text text;
    char path[512];
    char *golden;

    util_text_init(&text);
    run_report(&s->run, style, &text);
    (void)snprintf(path, sizeof(path), "%s/tests/experiment/golden/%s.txt", RECOUP_SOURCE_DIR,
                   name);
    if (getenv("RECOUP_REWRITE") != NULL) {
        rewrite(path, util_text_string(&text));
    }
    golden = support_read(path);
    assert_text(util_text_string(&text), golden);
    if (!style->color) {
        assert_fits(util_text_string(&text), style->width,
                    s->run.is_verbose ? UINT32_MAX : RUN_REPORT_LINES);
    }
    free(golden);
    util_text_release(&text);
}

static void one_failover(void **state)
{
    struct support_run s;

    (void)state;
    support_run_init(&s);
    assert_page(&s, &wide, "one-failover");
    s.run.is_verbose = true;
    assert_page(&s, &wide, "one-failover-verbose");
    assert_page(&s, &plain, "one-failover-ascii");
}

static void a_narrow_terminal(void **state)
{
    static const struct util_style narrow = {.utf8 = true, .color = false, .width = 50};
    struct support_run s;

    (void)state;
    support_run_init(&s);
    assert_page(&s, &narrow, "narrow");
}

static void colours(void **state)
{
    static const struct util_style colour = {.utf8 = true, .color = true, .width = 80};
    struct support_run s;

    (void)state;
    support_run_init(&s);
    support_find(&s, "R2", "H19", 402 * SUPPORT_S, "recovering twice differs");
    support_miss(&s, "lost-work", "lost-work is 38 min 10 s, expected at most 5 min");
    assert_page(&s, &colour, "colours");
}

static void several_failovers(void **state)
{
    struct support_run s;

    (void)state;
    support_run_init(&s);
    for (uint32_t i = 0; i < 5; i++) {
        support_fail_over(&s, (500 + 60 * (int64_t)i) * SUPPORT_S,
                          i == 2 ? MODEL_FAILOVER_FAILED : MODEL_FAILOVER_RESTARTED, 0, 12345);
    }
    s.result.failovers[3].is_superseded = true;
    s.run.is_verbose = true;
    assert_page(&s, &wide, "several-failovers");
}

static void no_fault(void **state)
{
    struct support_run s;

    (void)state;
    support_run_init(&s);
    memset(s.lost, 0, sizeof(s.lost));
    s.result.lost_ns = 0;
    s.result.busy_ns = s.result.useful_ns;
    s.result.attempts = s.result.tasks;
    s.result.n_failovers = 0;
    s.result.outage_ns = 0;
    s.result.n_fired = 0;
    s.result.makespan_ns = s.run.faultless_makespan_ns;
    assert_page(&s, &wide, "no-fault");
}

static void a_fault_that_never_fired(void **state)
{
    struct support_run s;

    (void)state;
    support_run_init(&s);
    s.fired[1] = (struct model_fired){.fault = 1};
    s.result.n_fired = 2;
    s.scenario.config.n_faults = 2;
    s.not_modelled[0] = "taskmanager.network.memory.max";
    s.scenario.not_modelled = s.not_modelled;
    s.scenario.n_not_modelled = 1;
    assert_page(&s, &wide, "never-fired");
}

static void assert_why(const struct support_run *s, const char *expected)
{
    struct util_text text;

    util_text_init(&text);
    run_why_not_fired(&s->scenario.config, &s->result, &s->fired[1], &text);
    assert_text(util_text_string(&text), expected);
    util_text_release(&text);
}

// What to write instead depends on why it stayed away.
static void why_a_fault_never_fired(void **state)
{
    struct support_run s;
    struct model_fault *fault = &s.faults[1];

    (void)state;
    support_run_init(&s);
    s.fired[1] = (struct model_fired){.fault = 1, .missed = true, .at_ns = 405 * SUPPORT_S};
    *fault = (struct model_fault){.process = MODEL_PROCESS_MASTER};
    assert_why(&s, "because no JobManager was the leader at 6 min 45 s");
    *fault = (struct model_fault){
        .process = MODEL_PROCESS_WORKER, .target = MODEL_TARGET_NUMBER, .worker = 3};
    assert_why(&s, "because TaskManager 3 was not running at 6 min 45 s");
    fault->target = MODEL_TARGET_RANDOM;
    assert_why(&s, "because no TaskManager was running at 6 min 45 s");
    s.fired[1].missed = false;
    assert_why(&s, "because the job ended earlier, at 15 min 50 s");
    fault->trigger = MODEL_TRIGGER_WHEN;
    assert_why(&s, "because the job ended at the same instant, at 15 min 50 s");
    fault->trigger = MODEL_TRIGGER_ON;
    fault->op = MODEL_STORAGE_SYNC;
    fault->nth = 3;
    s.result.io.requests[MODEL_STORAGE_SYNC] = 0;
    assert_why(&s, "because the job event store received no sync request");
    s.result.io.requests[MODEL_STORAGE_SYNC] = 2;
    assert_why(&s, "because store.sync occurred only 2 times");
    fault->trigger = MODEL_TRIGGER_AT;
    s.result.state = MODEL_JOB_TIMEOUT;
    assert_why(&s, "because the simulation stopped earlier, at 15 min 50 s");
}

static void recovery_off_and_everything_lost(void **state)
{
    struct support_run s;

    (void)state;
    support_run_init(&s);
    s.scenario.config.options.recovery_enabled = false;
    s.scenario.config.profile = RECOUP_PROFILE_HARDENED;
    s.failovers[0].result = MODEL_FAILOVER_RESTARTED;
    s.failovers[0].finished_recovered = 0;
    s.failovers[0].finished_forgotten = 150;
    support_lose(&s, 2, MODEL_CAUSE_RECOVERY_DISABLED, 7200 * SUPPORT_S, 150);
    assert_page(&s, &wide, "recovery-off");
}

static void the_job_fails_with_a_bug(void **state)
{
    struct support_run s;

    (void)state;
    support_run_init(&s);
    s.result.state = MODEL_JOB_FAILED;
    s.result.diagnosis = (struct model_diagnosis){MODEL_INCIDENT_RECOVERY_FAILED,
                                                  MODEL_ROOT_LOG_DAMAGE, 500 * SUPPORT_S};
    for (uint32_t stage = 0; stage < SUPPORT_STAGES; stage++) {
        for (uint32_t cause = 0; cause < 3; cause++) {
            support_lose(&s, stage, (enum model_cause)cause, (100 + cause) * SUPPORT_S, 3);
        }
    }
    s.result.useful_ns = 0;
    support_find(&s, "T10", NULL, 402 * SUPPORT_S,
                 "subtask 17 of join read partition 3 of scan from two attempts, which the rules "
                 "of the active profile do not allow under any hazard");
    support_find(&s, "R2", "H19", 402 * SUPPORT_S, "recovering twice differs");
    support_find(&s, "R2", "H19", 500 * SUPPORT_S, "recovering twice differs again");
    support_find(&s, "S1", "H5", 500 * SUPPORT_S,
                 "an acknowledged event of 330226518026 ns, 999 ns old, is missing in 3000000");
    s.verdict.unexplained = true;
    support_miss(&s, "state", "state is FAILED, expected FINISHED");
    assert_page(&s, &wide, "failed");
    s.run.is_verbose = true;
    assert_page(&s, &wide, "failed-verbose");
}

// A value above 0 always shows, the largest fills its bar, and a bar never leaves its columns.
static void assert_verdict(const struct support_run *s, const char *part)
{
    struct util_text text;

    util_text_init(&text);
    run_verdict(&s->run, &text);
    if (strstr(util_text_string(&text), part) == NULL) {
        print_error("no '%s' in: %s\n", part, util_text_string(&text));
    }
    assert_non_null(strstr(util_text_string(&text), part));
    util_text_release(&text);
}

static void a_job_that_does_not_finish_says_why(void **state)
{
    struct support_run s;
    struct model_config *config = &s.scenario.config;

    (void)state;
    support_run_init(&s);
    s.result.state = MODEL_JOB_FAILED;
    s.result.diagnosis =
        (struct model_diagnosis){MODEL_INCIDENT_JOBMANAGER_LOST, MODEL_ROOT_NO_HA, 400 * SUPPORT_S};
    assert_verdict(&s, "FAILED after a JobManager crash at 6 min 40 s. Cause: NO-HA. At 6 min "
                       "40 s, the JobManager failed. High availability is disabled");
    s.result.diagnosis.incident = MODEL_INCIDENT_PARTITION_RELEASED;
    s.result.diagnosis.root = MODEL_ROOT_K8S_RACE;
    config->restart.kind = MODEL_RESTART_NONE;
    assert_verdict(&s, "The job cannot restart: restart-strategy.type is none.");
    config->restart.kind = MODEL_RESTART_FIXED_DELAY;
    assert_verdict(&s, "The restart strategy allows no more restarts.");
    s.result.state = MODEL_JOB_TIMEOUT;
    for (int incident = MODEL_INCIDENT_NONE + 1; incident < MODEL_INCIDENT_COUNT; incident++) {
        s.result.diagnosis = (struct model_diagnosis){.incident = (enum model_incident)incident};
        assert_verdict(&s, ". Cause: unknown. At 0 s, ");
    }
    s.result.state = MODEL_JOB_SUSPENDED;
    s.result.diagnosis.incident = MODEL_INCIDENT_JOBMANAGER_LOST;
    s.result.diagnosis.root = MODEL_ROOT_NO_SUCCESSOR;
    assert_verdict(&s, "No JobManager takes over the job.");
}

static void a_run_that_ends_without_a_master_has_no_subtasks(void **state)
{
    struct support_run s;
    struct util_text text;

    (void)state;
    support_run_init(&s);
    s.result.state = MODEL_JOB_TIMEOUT;
    s.result.tasks = 0;
    s.run.is_verbose = true;
    util_text_init(&text);
    run_report(&s.run, &plain, &text);
    assert_null(strstr(util_text_string(&text), " 0 subtasks"));
    assert_non_null(strstr(util_text_string(&text), "\nJob         390 attempts"));
    util_text_release(&text);
}

static void bars_stay_in_their_columns(void **state)
{
    static const uint64_t values[] = {0, 1, 7, 500, 999, 1000};

    (void)state;
    for (uint32_t utf8 = 0; utf8 < 2; utf8++) {
        for (size_t i = 0; i < sizeof(values) / sizeof(values[0]); i++) {
            struct util_style style = {.utf8 = utf8 != 0, .color = false, .width = 80};
            struct util_text text;
            struct util_page page;

            util_text_init(&text);
            util_page_init(&page, &text, &style);
            util_page_bar(&page, values[i] * 1000000000, UINT64_C(1000000000000), 13, UTIL_CYAN);
            assert_u64(util_columns_of(util_text_string(&text)), 13);
            assert_true((values[i] == 0) == (strspn(util_text_string(&text), " ") == text.size));
            if (values[i] == 1000 || values[i] <= 500) {
                assert_true((values[i] == 1000) == (strchr(util_text_string(&text), ' ') == NULL));
            }
            util_text_release(&text);
        }
    }
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(one_failover),
    cmocka_unit_test(a_narrow_terminal),
    cmocka_unit_test(colours),
    cmocka_unit_test(several_failovers),
    cmocka_unit_test(no_fault),
    cmocka_unit_test(a_fault_that_never_fired),
    cmocka_unit_test(why_a_fault_never_fired),
    cmocka_unit_test(recovery_off_and_everything_lost),
    cmocka_unit_test(the_job_fails_with_a_bug),
    cmocka_unit_test(a_job_that_does_not_finish_says_why),
    cmocka_unit_test(a_run_that_ends_without_a_master_has_no_subtasks),
    cmocka_unit_test(bars_stay_in_their_columns),
};

int main(int argc, char **argv)
{
    return check_main(argc, argv, "report", tests);
}
