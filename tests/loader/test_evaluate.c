// SPDX-License-Identifier: GPL-3.0-or-later
//
// Metrics and expectations against made-up results.
#include "tests/loader/support.h"

#define SECOND INT64_C(1000000000)

static void result_init(struct model_result *r, struct model_lost *lost)
{
    memset(r, 0, sizeof(*r));
    memset(lost, 0, 2 * MODEL_CAUSE_COUNT * sizeof(*lost));
    r->state = MODEL_JOB_FINISHED;
    r->makespan_ns = 100 * SECOND;
    r->busy_ns = 50 * SECOND;
    r->lost_ns = 7 * SECOND;
    r->io.bytes = 2048;
    r->io.cost_nanousd = 5000;
    r->n_failovers = 2;
    r->lost = lost;
    r->n_stages = 2;
    lost[MODEL_CAUSE_NOT_RECORDED].ns = 3 * SECOND;
    lost[MODEL_CAUSE_COUNT + MODEL_CAUSE_NOT_RECORDED].ns = 4 * SECOND;
}

static void check_metric(const struct model_result *r, const char *name, int64_t expected)
{
    int64_t value = -1;
    assert_int_equal(scenario_metric_value(r, 90 * SECOND, name, &value), 0);
    assert_i64(value, expected);
}

static void MetricsReadTheResult(void **state)
{
    struct model_result r;
    struct model_lost lost[2 * MODEL_CAUSE_COUNT];
    int64_t value;
    (void)state;
    result_init(&r, lost);
    check_metric(&r, "makespan", 100 * SECOND);
    check_metric(&r, "job_makespan_ns", 100 * SECOND);
    check_metric(&r, "faultless-makespan", 90 * SECOND);
    check_metric(&r, "delay", 10 * SECOND);
    check_metric(&r, "busy", 50 * SECOND);
    check_metric(&r, "lost-work", 7 * SECOND);
    check_metric(&r, "lost-work.not-recorded", 7 * SECOND);
    check_metric(&r, "lost-work.worker-late", 0);
    check_metric(&r, "io-event-store-bytes", 2048);
    check_metric(&r, "io_event_store_bytes", 2048);
    check_metric(&r, "io-cost-nanousd", 5000);
    check_metric(&r, "failovers", 2);
    assert_int_equal(scenario_metric_value(&r, -1, "delay", &value), 1);
    assert_int_equal(scenario_metric_value(&r, -1, "faultless-makespan", &value), 1);
    assert_int_equal(scenario_metric_value(&r, -1, "nothing", &value), -1);
}

// Names and columns are unique, and every metric has a value.
static void EveryMetricHasAValue(void **state)
{
    struct model_result r;
    struct model_lost lost[2 * MODEL_CAUSE_COUNT];
    (void)state;
    result_init(&r, lost);
    r.jobmanager.heap_peak_bytes = 1;
    r.faultless_io.is_known = true;
    for (uint32_t i = 0; i < MODEL_METRIC_NAMED_COUNT; i++) {
        const struct model_metric *metric = model_metric(i);
        int64_t value;
        assert_int_equal(scenario_metric_value(&r, 0, metric->name, &value), 0);
        assert_ptr_equal(scenario_metric_find(metric->name), metric);
        assert_true(metric->column == NULL || scenario_metric_find(metric->column) == metric);
        assert_null(strchr(metric->name, '_'));
        assert_true(metric->column == NULL || strpbrk(metric->column, "-.") == NULL);
    }
}

static const struct scenario_outcome *outcome(const struct scenario_verdict *verdict,
                                              const char *metric, uint32_t n)
{
    for (uint32_t i = 0; i < verdict->n_outcomes; i++) {
        if (strcmp(verdict->outcomes[i].metric, metric) == 0 && n-- == 0) {
            return &verdict->outcomes[i];
        }
    }
    fail_msg("no outcome for %s", metric);
    return &verdict->outcomes[0];
}

static void DefaultExpectation(void **state)
{
    struct model_result r;
    struct model_lost lost[2 * MODEL_CAUSE_COUNT];
    struct scenario s;
    struct scenario_verdict verdict;
    (void)state;
    result_init(&r, lost);
    support_load_more(&s, "");
    assert_int_equal(scenario_evaluate(&s, &r, 0, 0, &verdict), SCENARIO_OK);
    assert_true(verdict.ok);
    assert_u64(verdict.n_outcomes, 1);
    scenario_verdict_release(&verdict);
    r.state = MODEL_JOB_TIMEOUT;
    assert_int_equal(scenario_evaluate(&s, &r, 0, 0, &verdict), SCENARIO_OK);
    assert_false(verdict.ok);
    assert_text(verdict.outcomes[0].text, "state is TIMEOUT, expected FINISHED");
    scenario_verdict_release(&verdict);
    scenario_release(&s);
}

// Times and sizes are told in three digits, unless they would contradict the verdict.
static void AmountsAreRounded(void **state)
{
    struct model_result r;
    struct model_lost lost[2 * MODEL_CAUSE_COUNT];
    struct scenario s;
    struct scenario_verdict v;
    (void)state;
    result_init(&r, lost);
    r.lost_ns = INT64_C(115321310544);
    r.makespan_ns = 100 * SECOND + 400000;
    r.io.bytes = 316872;
    support_load_more(&s, "expect:\n  lost-work: {at-least: 5 min}\n  makespan: {at-most: 100 s}\n"
                          "  delay: {at-least: 1 s}\n"
                          "  io-event-store-bytes: {at-least: 1 mb, at-most: 309 kb}\n");
    assert_int_equal(scenario_evaluate(&s, &r, 200 * SECOND, 0, &v), SCENARIO_OK);
    assert_text(outcome(&v, "lost-work", 0)->text,
                "lost-work is 1 min 55 s, expected at least 5 min");
    assert_i64(outcome(&v, "lost-work", 0)->value, r.lost_ns);
    assert_false(outcome(&v, "makespan", 0)->ok);
    assert_text(outcome(&v, "makespan", 0)->text, "makespan is 100.0004 s, expected at most 100 s");
    assert_text(outcome(&v, "delay", 0)->text, "delay is -1 min 40 s, expected at least 1 s");
    assert_text(outcome(&v, "io-event-store-bytes", 0)->text,
                "io-event-store-bytes is 309 kb, expected at least 1 mb");
    assert_text(outcome(&v, "io-event-store-bytes", 1)->text,
                "io-event-store-bytes is 316872 b, expected at most 309 kb");
    scenario_verdict_release(&v);
    scenario_release(&s);
}

static void Bounds(void **state)
{
    struct model_result r;
    struct model_lost lost[2 * MODEL_CAUSE_COUNT];
    struct scenario s;
    struct scenario_verdict v;
    (void)state;
    result_init(&r, lost);
    support_load_more(
        &s, "expect:\n  lost-work: {at-most: 7 s, at-least: 8 s}\n  makespan: {equals: 100 s}\n"
            "  failovers: {between: [0, 1]}\n  delay: {at-most: 1 h}\n"
            "  io-event-store-bytes: {between: [1 kb, 2 kb]}\n");
    assert_int_equal(scenario_evaluate(&s, &r, -1, 0, &v), SCENARIO_OK);
    assert_false(v.ok);
    assert_true(outcome(&v, "lost-work", 0)->ok);
    assert_false(outcome(&v, "lost-work", 1)->ok);
    assert_text(outcome(&v, "lost-work", 1)->text, "lost-work is 7 s, expected at least 8 s");
    assert_true(outcome(&v, "makespan", 0)->ok);
    assert_false(outcome(&v, "failovers", 0)->ok);
    assert_text(outcome(&v, "failovers", 0)->text, "failovers is 2, expected between [0, 1]");
    assert_false(outcome(&v, "delay", 0)->ok);
    assert_false(outcome(&v, "delay", 0)->computed);
    assert_true(outcome(&v, "io-event-store-bytes", 0)->ok);
    scenario_verdict_release(&v);
    scenario_release(&s);
}

// Expected findings must occur; others must not; what no policy explains is said apart.
static void Findings(void **state)
{
    struct model_result r;
    struct model_lost lost[2 * MODEL_CAUSE_COUNT];
    struct model_finding findings[3] = {
        {.invariant = "R2", .hazard = "H19", .root = MODEL_ROOT_TWICE},
        {.invariant = "T9", .hazard = "H21", .root = MODEL_ROOT_LOG_DAMAGE},
        {.invariant = "R2", .hazard = "H19", .root = MODEL_ROOT_TWICE}};
    struct scenario s;
    struct scenario_verdict v;
    (void)state;
    result_init(&r, lost);
    r.findings = findings;
    r.n_findings = 3;
    support_load_more(&s, "expect: {findings: [R2, T1]}\n");
    assert_int_equal(scenario_evaluate(&s, &r, 0, 0, &v), SCENARIO_OK);
    assert_false(v.ok);
    assert_false(v.unexplained);
    assert_u64(v.n_outcomes, 4);
    assert_true(outcome(&v, "findings", 0)->ok);
    assert_i64(outcome(&v, "findings", 0)->value, 2);
    assert_text(outcome(&v, "findings", 1)->text, "a violation of T1 was expected and did not "
                                                  "occur");
    assert_int_equal(outcome(&v, "findings", 2)->kind, SCENARIO_OUTCOME_UNEXPECTED);
    assert_text(outcome(&v, "findings", 2)->text,
                "1 unexpected invariant violation, caused by LOG-DAMAGE; to accept it, add "
                "`allow: [LOG-DAMAGE]` to `expect`");
    assert_true(outcome(&v, "findings", 2)->explained);
    scenario_verdict_release(&v);
    findings[1].root = MODEL_ROOT_TWICE; // another violation by the expected issue
    assert_int_equal(scenario_evaluate(&s, &r, 0, 0, &v), SCENARIO_OK);
    assert_u64(v.n_outcomes, 3);
    scenario_verdict_release(&v);
    scenario_release(&s);
    support_load_more(&s, ""); // who expects nothing is told, not failed
    assert_int_equal(scenario_evaluate(&s, &r, 0, 0, &v), SCENARIO_OK);
    assert_true(v.ok);
    scenario_verdict_release(&v);
    findings[2].hazard = NULL;
    assert_int_equal(scenario_evaluate(&s, &r, 0, 0, &v), SCENARIO_OK);
    assert_true(v.unexplained);
    assert_false(v.ok);
    assert_u64(v.n_outcomes, 2);
    assert_false(outcome(&v, "findings", 0)->explained);
    scenario_verdict_release(&v);
    scenario_release(&s);
}

static bool passes(const struct scenario *s, const struct model_result *r)
{
    struct scenario_verdict v;
    const uint64_t accepted = scenario_allows_wrong_output(s) ? UINT64_MAX
                              : scenario_accepts_duplicates(s)
                                  ? UINT64_C(1) << MODEL_ROOT_SINK_TWICE
                                  : 0;
    assert_int_equal(scenario_evaluate(s, r, 0, accepted, &v), SCENARIO_OK);
    bool ok = v.ok;
    scenario_verdict_release(&v);
    return ok;
}

static void AllowedResults(void **state)
{
    static const char job[] = "version: 1\nname: a\ncluster: {workers: 1, slots: 1}\n"
                              "job: {stages: [{name: a, parallelism: 1, duration: 1 s}]}\n";
    static const char *const allows[] = {"[FAILED]", "[FAILED, known-issues]", "[OK]", "FAILED"};
    struct model_lost lost[2 * MODEL_CAUSE_COUNT];
    struct model_result r;
    (void)state;
    for (size_t i = 0; i < 4; i++) {
        struct model_finding finding = {.invariant = "W1", .hazard = "H36"};
        struct scenario s;
        char text[256];
        int size = snprintf(text, sizeof(text), "%sexpect: {allow: %s}\n", job, allows[i]);
        assert_int_equal(scenario_parse(&s, "a.yaml", text, (size_t)size, NULL),
                         i < 2 ? SCENARIO_OK : SCENARIO_INVALID);
        if (i < 2) {
            result_init(&r, lost);
            assert_true(passes(&s, &r));
            r.state = MODEL_JOB_TIMEOUT;
            assert_false(passes(&s, &r));
            r.state = MODEL_JOB_FAILED;
            assert_true(passes(&s, &r));
            r.findings = &finding;
            r.n_findings = 1;
            assert_true(passes(&s, &r) == (i == 1));
            finding.hazard = NULL; // a bug is never allowed
            assert_false(passes(&s, &r));
        }
        scenario_release(&s);
    }
}

static void OutcomesAndKnownIssues(void **state)
{
    enum { RIGHT, LEFT_OVERS, LATE_FLUSH, HARMFUL, MISSING, DUPLICATED, FAILED, HUNG, RUNS };
    static const struct model_finding findings[RUNS] = {
        [LEFT_OVERS] = {.invariant = "W4", .hazard = "H34", .root = MODEL_ROOT_LEFT_OVERS},
        [LATE_FLUSH] = {.invariant = "S9", .hazard = "H14", .root = MODEL_ROOT_NOT_FLUSHED},
        [HARMFUL] = {.invariant = "W3", .hazard = "H30", .root = MODEL_ROOT_REG_TWICE},
        [DUPLICATED] = {.invariant = "T7", .hazard = "H38", .root = MODEL_ROOT_SINK_TWICE},
        [FAILED] = {.invariant = "W1", .hazard = "H36", .root = MODEL_ROOT_WORKER_TIMER}};
    static const struct {
        const char *passed; // a '+' for each of the runs above that passes
        const char *text;
    } cases[] = {
        {"++++----", ""},
        {"+++-----", "expect: {failovers: {at-most: 9}}\n"},
        {"++++----", "expect: {failovers: {at-most: 9}, allow: [REG-TWICE]}\n"},
        {"+-------", "expect: {state: FINISHED}\n"},
        {"++------", "expect: {state: FINISHED, allow: [LEFT-OVERS]}\n"},
        {"+-------", "expect: {state: FINISHED, outcome: finished}\n"},
        {"++++----", "expect: {outcome: finished}\n"},
        {"++++----", "expect: {outcome: finished, allow: [known-issues, SINK-TWICE]}\n"},
        {"------+-", "expect: {outcome: failed}\n"},
        {"++++--+-", "expect: {outcome: failed, allow: [FINISHED]}\n"},
        {"-------+", "expect: {outcome: hung}\n"},
        {"++++-+--", "# recoup: allow SINK-TWICE until 2999-01-01, a test\n"},
        {"++++----", "# recoup: allow SINK-TWICE until 2999-01-01\n"},
        {"----++--", "expect: {outcome: wrong-output}\n"},
        {"++++++-+", "expect: {allow: [hung, wrong-output]}\n"},
    };
    struct model_lost lost[2 * MODEL_CAUSE_COUNT];
    struct model_result r;
    (void)state;
    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        char passed[RUNS + 1] = "";
        struct scenario s;
        support_load_more(&s, cases[i].text);
        for (int run = 0; run < RUNS; run++) {
            struct model_finding finding = findings[run];
            result_init(&r, lost);
            memset(lost, 0, sizeof(lost));
            r.findings = &finding;
            r.n_findings = finding.invariant != NULL;
            r.splits_missing = run == MISSING;
            r.tasks_duplicated = run == DUPLICATED;
            r.diagnosis.root = finding.root;
            r.state = run == FAILED ? MODEL_JOB_FAILED : run == HUNG ? MODEL_JOB_TIMEOUT : r.state;
            passed[run] = passes(&s, &r) ? '+' : '-';
            if (i == 1 && run == LATE_FLUSH) { // it is harmful once it loses work
                lost[MODEL_CAUSE_NOT_RECORDED].ns = 1;
                assert_false(passes(&s, &r));
            }
        }
        assert_text(passed, cases[i].passed);
        scenario_release(&s);
    }
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(MetricsReadTheResult), cmocka_unit_test(EveryMetricHasAValue),
        cmocka_unit_test(DefaultExpectation),   cmocka_unit_test(Bounds),
        cmocka_unit_test(AmountsAreRounded),    cmocka_unit_test(Findings),
        cmocka_unit_test(AllowedResults),       cmocka_unit_test(OutcomesAndKnownIssues),
    };
    return check_main(argc, argv, "scenarios_evaluate", tests);
}
