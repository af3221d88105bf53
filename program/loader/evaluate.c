// SPDX-License-Identifier: GPL-3.0-or-later
//
// Expectations against a result: those of the scenario, and the default ones (the job finishes with
// the right output, and nothing is found that was not expected).
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "loader/loader.h"
#include "loader/metrics.h"
#include "sim/assert.h"
#include "sim/law.h"
#include "util/units.h"

static bool is_unit(const struct model_metric *metric, const char *unit)
{
    return strcmp(metric->unit, unit) == 0;
}

// As people are shown a value; exact where it has no unit of many digits.
static void amount_text(const struct model_metric *metric, int64_t value,
                        char text[SCENARIO_UNITS_TEXT])
{
    if (is_unit(metric, "ns")) {
        (void)util_duration(text, value);
    } else if (is_unit(metric, "bytes") && value >= 0) {
        (void)util_size_as_input(text, (uint64_t)value);
    } else {
        (void)snprintf(text, SCENARIO_UNITS_TEXT, "%" PRId64 "%s", value,
                       is_unit(metric, "bytes")      ? " b"
                       : is_unit(metric, "nano-usd") ? " nano-usd"
                                                     : "");
    }
}

static void exact_text(const struct model_metric *metric, int64_t value,
                       char text[SCENARIO_UNITS_TEXT])
{
    if (is_unit(metric, "ns") && value >= 0) {
        scenario_units_measured_text(value, text);
    } else if (is_unit(metric, "ns") && value > INT64_MIN) {
        char positive[SCENARIO_UNITS_TEXT];
        scenario_units_measured_text(-value, positive);
        (void)snprintf(text, SCENARIO_UNITS_TEXT, "-%.38s", positive);
    } else if (is_unit(metric, "bytes")) {
        (void)snprintf(text, SCENARIO_UNITS_TEXT, "%" PRId64 " b", value);
    } else {
        amount_text(metric, value, text);
    }
}

// Three digits, unless the limit that the value is held against reads the same in three digits and
// is another.
static void value_text(const struct scenario_expectation *expectation, int64_t value,
                       char text[SCENARIO_UNITS_TEXT])
{
    const struct model_metric *metric = scenario_metric_find(expectation->metric);
    const int64_t limits[] = {expectation->a, expectation->b};
    const size_t n = expectation->bound == SCENARIO_BETWEEN ? 2 : 1;
    amount_text(metric, value, text);
    for (size_t i = 0; i < n; i++) {
        char limit[SCENARIO_UNITS_TEXT];
        amount_text(metric, limits[i], limit);
        if (value != limits[i] && strcmp(text, limit) == 0) {
            exact_text(metric, value, text);
            return;
        }
    }
    if (is_unit(metric, "ns") && strstr(expectation->text, "slot") != NULL) {
        (void)util_slot_time(text, value); // like the limit
    }
}

static bool bound_holds(const struct scenario_expectation *expectation, int64_t value)
{
    switch (expectation->bound) {
    case SCENARIO_AT_LEAST:
        return value >= expectation->a;
    case SCENARIO_AT_MOST:
        return value <= expectation->a;
    case SCENARIO_EQUALS:
        return value == expectation->a;
    case SCENARIO_BETWEEN:
        return value >= expectation->a && value <= expectation->b;
    }
    return false;
}

static const char *bound_text(enum scenario_bound bound)
{
    static const char *const texts[] = {"at least", "at most", "equal to", "between"};
    return texts[bound];
}

void scenario_expectation_name(const struct scenario_expectation *expectation,
                               char name[SCENARIO_EXPECTATION_NAME_SIZE])
{
    const char *statistic = expectation->statistic_name;
    (void)snprintf(name, SCENARIO_EXPECTATION_NAME_SIZE, "%.60s %.16s%s%s %.60s",
                   expectation->metric, statistic != NULL ? statistic : "",
                   statistic != NULL ? " " : "", bound_text(expectation->bound), expectation->text);
}

void scenario_expectation_value(const struct scenario_expectation *expectation, int64_t value,
                                char text[SCENARIO_VALUE_TEXT])
{
    _Static_assert(SCENARIO_VALUE_TEXT >= SCENARIO_UNITS_TEXT, "value_text writes so many");
    if (expectation->is_share) {
        (void)snprintf(text, SCENARIO_VALUE_TEXT, "%.4g%%", (double)value / 1e7);
    } else {
        value_text(expectation, value, text);
    }
}

static bool is_allowed(const struct scenario *scenario, enum model_outcome outcome)
{
    return (scenario->allowed_outcomes >> outcome & 1) != 0;
}

bool scenario_allows_wrong_output(const struct scenario *scenario)
{
    return is_allowed(scenario, MODEL_OUTCOME_WRONG_OUTPUT) ||
           (scenario->names_outcome && scenario->expected_outcome == MODEL_OUTCOME_WRONG_OUTPUT);
}

bool scenario_accepts_duplicates(const struct scenario *scenario)
{
    if (config_find_limit(scenario->flink, scenario->today) != NULL) {
        return false;
    }
    return scenario_allows_wrong_output(scenario) ||
           (scenario->flink != NULL &&
            config_allows(scenario->flink, model_root_cause_name(MODEL_ROOT_SINK_TWICE),
                          scenario->today));
}

enum model_root_cause scenario_output_cause(enum model_root_cause cause, bool lacks_rows)
{
    return lacks_rows && cause == MODEL_ROOT_SINK_TWICE ? MODEL_ROOT_UNKNOWN : cause;
}

// A job that fails or hangs raises an alarm, so the rows that it leaves need no acceptance.
static bool rejects_output(uint64_t accepted_causes, const struct model_result *result)
{
    const enum model_root_cause cause =
        scenario_output_cause(result->diagnosis.root, result->splits_missing > 0);
    return model_result_outcome(result) == MODEL_OUTCOME_WRONG_OUTPUT &&
           (accepted_causes >> cause & 1) == 0;
}

static void fail_output(struct scenario_outcome *out)
{
    out->kind = SCENARIO_OUTCOME_STATE;
    out->metric = "output";
    out->computed = true;
    (void)snprintf(out->text, sizeof(out->text), "the output is wrong; " SCENARIO_OUTPUT_ADVICE);
}

static void judge_outcome(const struct scenario *scenario, const struct model_result *result,
                          bool is_rejected, struct scenario_outcome *out)
{
    enum model_outcome outcome = model_result_outcome(result);
    // Wrong output must be accepted by its own name; the state FINISHED does not include it.
    bool has_allowed_state = (scenario->allowed_states >> result->state & 1) != 0 &&
                             outcome != MODEL_OUTCOME_WRONG_OUTPUT;
    out->kind = SCENARIO_OUTCOME_STATE;
    out->metric = "outcome";
    // Unless `outcome` rules it out, a comment can accept it too.
    bool is_accepted =
        outcome == MODEL_OUTCOME_WRONG_OUTPUT && !scenario->names_outcome && !is_rejected;
    out->ok = outcome == scenario->expected_outcome || has_allowed_state || is_accepted ||
              is_allowed(scenario, outcome);
    out->computed = true;
    (void)snprintf(out->text, sizeof(out->text), "outcome is %s, expected %s",
                   model_outcome_name(outcome),
                   model_outcome_name(out->ok ? outcome : scenario->expected_outcome));
}

static void judge_state(const struct scenario *scenario, const struct model_result *result,
                        struct scenario_outcome *out)
{
    enum model_job_state wanted =
        scenario->expects_state ? scenario->expected_state : MODEL_JOB_FINISHED;
    out->kind = SCENARIO_OUTCOME_STATE;
    out->metric = "state";
    if ((scenario->allowed_states >> result->state & 1) != 0 ||
        is_allowed(scenario, model_result_outcome(result))) {
        wanted = result->state;
    }
    out->ok = result->state == wanted;
    out->computed = true;
    (void)snprintf(out->text, sizeof(out->text), "state is %s, expected %s",
                   model_job_state_name(result->state), model_job_state_name(wanted));
}

static int64_t part_of(int64_t whole, int64_t share_nano)
{
    double part = (double)whole * ((double)share_nano / (double)SIM_LAW_NANO) + 0.5;
    return part < (double)SIM_LAW_MAX ? (int64_t)part : SIM_LAW_MAX;
}

// Turns percentages into limits for this run, and returns the whole that they are of.
static int64_t resolve_shares(struct scenario_expectation *expectation,
                              const struct model_result *result, int64_t faultless_ns)
{
    const char *name = scenario_metric_whole(scenario_metric_find(expectation->metric));
    int64_t whole = 0;
    whole = scenario_metric_value(result, faultless_ns, name, &whole) == 0 ? whole : 0;
    expectation->a = part_of(whole, expectation->a);
    expectation->b = part_of(whole, expectation->b);
    expectation->is_share = false;
    return whole;
}

static void judge_bound(const struct scenario_expectation *expectation,
                        const struct model_result *result, int64_t faultless_ns,
                        struct scenario_outcome *out)
{
    char text[SCENARIO_UNITS_TEXT];
    out->kind = SCENARIO_OUTCOME_BOUND;
    out->metric = expectation->metric;
    out->resolved = *expectation;
    int64_t whole =
        expectation->is_share ? resolve_shares(&out->resolved, result, faultless_ns) : 0;
    out->expectation = expectation = &out->resolved;
    out->computed =
        scenario_metric_value(result, faultless_ns, expectation->metric, &out->value) == 0;
    out->ok = bound_holds(expectation, out->value);
    if (!scenario_metric_is_measured(result, expectation->metric)) {
        out->ok = true;
        out->computed = false;
        (void)snprintf(out->text, sizeof(out->text),
                       "%.30s %s %.60s: not tested, because " SCENARIO_UNMEASURED_REASON,
                       out->metric, bound_text(expectation->bound), expectation->text);
        return;
    }
    if (!out->computed) {
        out->ok = false;
        (void)snprintf(out->text, sizeof(out->text), "%.60s was not computed, expected %s %.60s",
                       out->metric, bound_text(expectation->bound), expectation->text);
        return;
    }
    // The value could still have grown beyond an upper limit.
    if (out->ok && expectation->bound != SCENARIO_AT_LEAST &&
        model_is_cut_off(result->diagnosis.root)) {
        out->is_cut_off = true;
        (void)snprintf(out->text, sizeof(out->text),
                       "%.30s %s %.60s: not tested, because the run was cut off", out->metric,
                       bound_text(expectation->bound), expectation->text);
        return;
    }
    value_text(expectation, out->value, text);
    if (whole > 0 && out->value >= 0) {
        (void)util_percent(text, (uint64_t)out->value, (uint64_t)whole);
    }
    (void)snprintf(out->text, sizeof(out->text), "%.60s is %s, expected %s %.60s", out->metric,
                   text, bound_text(expectation->bound), expectation->text);
}

static void judge_finding(const char *invariant, const struct model_result *result,
                          struct scenario_outcome *out)
{
    out->kind = SCENARIO_OUTCOME_FINDING;
    out->metric = "findings";
    out->invariant = invariant;
    out->computed = true;
    for (uint32_t i = 0; i < result->n_findings; i++) {
        out->value += strcmp(result->findings[i].invariant, invariant) == 0;
    }
    out->ok = out->value > 0;
    (void)snprintf(out->text, sizeof(out->text), "a violation of %.16s was expected and %s",
                                                 invariant,
                   out->ok ? "occurred" : "did not occur");
}

static bool is_expected(const struct scenario *scenario, const char *invariant)
{
    for (uint32_t i = 0; i < scenario->n_expected_findings; i++) {
        if (strcmp(scenario->expected_findings[i], invariant) == 0) {
            return true;
        }
    }
    return false;
}

// Leftover files cost only space, and a late flush (S9) only matters if events are lost meanwhile.
static bool is_harmless(const struct model_result *result, const struct model_finding *finding)
{
    int64_t lost_ns = 0;
    if (finding->root == MODEL_ROOT_NOT_FLUSHED && strcmp(finding->invariant, "S9") == 0) {
        (void)scenario_metric_value(result, -1, "lost-work.not-recorded", &lost_ns);
        return lost_ns == 0;
    }
    return finding->root == MODEL_ROOT_LEFT_OVERS;
}

// Marks the findings that fail the scenario. Those that no known issue explains always do, unless
// they are listed.
static void mark_unexpected(const struct scenario *scenario, const struct model_result *result,
                            bool is_rejected, bool is_unexpected[MODEL_FINDINGS_MAX])
{
    bool is_exact = scenario->expects_state || scenario->expected_findings != NULL;
    bool allows_all = !scenario->expects || (scenario->expects_outcome && !is_exact);
    uint64_t allowed_roots = allows_all ? UINT64_MAX : scenario->allowed_roots;
    const enum model_outcome outcome = model_result_outcome(result);
    const bool is_accepted = outcome == MODEL_OUTCOME_WRONG_OUTPUT && !is_rejected;
    // A run with a bad outcome that no file accepts gets no leniency.
    const bool is_lenient = !is_exact && (outcome == MODEL_OUTCOME_FINISHED || is_accepted);

    // Whoever accepts wrong output accepts the violations that cause it.
    allowed_roots |= is_accepted ? UINT64_C(1) << result->diagnosis.root : 0;
    // One known issue can violate several invariants, and a later release may check more of them.
    for (uint32_t i = 0; i < result->n_findings; i++) {
        const struct model_finding *finding = &result->findings[i];
        if (finding->hazard != NULL && is_expected(scenario, finding->invariant)) {
            allowed_roots |= UINT64_C(1) << finding->root;
        }
    }
    for (uint32_t i = 0; i < result->n_findings; i++) {
        const struct model_finding *finding = &result->findings[i];
        bool passes = finding->hazard != NULL && ((allowed_roots >> finding->root & 1) != 0 ||
                                                  (is_lenient && is_harmless(result, finding)));
        is_unexpected[i] = !passes && !is_expected(scenario, finding->invariant);
    }
}

// Judges the marked findings of one invariant, the first of which is `at`, and unmarks them.
static void judge_unexpected(const struct model_result *result, uint32_t at, bool *is_unexpected,
                             struct scenario_outcome *out)
{
    const struct model_finding *finding = &result->findings[at];
    out->kind = SCENARIO_OUTCOME_UNEXPECTED;
    out->metric = "findings";
    out->invariant = finding->invariant;
    out->computed = true;
    out->explained = true;
    for (uint32_t i = at; i < result->n_findings; i++) {
        if (is_unexpected[i] && strcmp(result->findings[i].invariant, finding->invariant) == 0) {
            out->explained = out->explained && result->findings[i].hazard != NULL;
            out->value++;
            is_unexpected[i] = false;
        }
    }
    const char *rule = out->explained ? model_root_cause_name(finding->root) : NULL;
    if (rule != NULL) {
        (void)snprintf(out->text, sizeof(out->text),
                       "%" PRId64 " unexpected invariant violation%s caused by %s; to accept it, "
                       "add `allow: [%s]` to `expect`",
                       out->value, out->value == 1 ? "," : "s, the first", rule,
                       model_root_cause_is_rule(finding->root) ? rule : "known-issues");
    } else {
        (void)snprintf(out->text, sizeof(out->text),
                       "%" PRId64 " unexpected violation%s of %.16s (no known cause)", out->value,
                       out->value == 1 ? "" : "s", finding->invariant);
    }
}

int scenario_evaluate(const struct scenario *scenario, const struct model_result *result,
                      int64_t faultless_ns, uint64_t accepted_causes,
                      struct scenario_verdict *verdict)
{
    const bool is_rejected = rejects_output(accepted_causes, result);
    bool is_unexpected[MODEL_FINDINGS_MAX];
    memset(verdict, 0, sizeof(*verdict));
    SIM_ALWAYS(result->n_findings <= MODEL_FINDINGS_MAX);
    mark_unexpected(scenario, result, is_rejected, is_unexpected);
    size_t count = (size_t)3 + scenario->n_expectations + scenario->n_expected_findings;
    for (uint32_t i = 0; i < result->n_findings; i++) {
        count += is_unexpected[i] ? 1 : 0;
    }
    verdict->outcomes = calloc(count, sizeof(*verdict->outcomes));
    if (verdict->outcomes == NULL) {
        return SCENARIO_ENOMEM;
    }
    uint32_t n = 0;
    if (scenario->expects_outcome) {
        judge_outcome(scenario, result, is_rejected, &verdict->outcomes[n++]);
    }
    if (scenario->expects_state || !scenario->expects_outcome) {
        judge_state(scenario, result, &verdict->outcomes[n++]);
    }
    // A written outcome has already failed a job that finished with wrong output.
    if (!scenario->expects_outcome && is_rejected) {
        fail_output(&verdict->outcomes[n++]);
    }
    for (uint32_t i = 0; i < scenario->n_expectations; i++) {
        judge_bound(&scenario->expectations[i], result, faultless_ns, &verdict->outcomes[n++]);
    }
    for (uint32_t i = 0; i < scenario->n_expected_findings; i++) {
        judge_finding(scenario->expected_findings[i], result, &verdict->outcomes[n++]);
    }
    for (uint32_t i = 0; i < result->n_findings; i++) {
        verdict->unexplained = verdict->unexplained || result->findings[i].hazard == NULL;
        if (is_unexpected[i]) {
            judge_unexpected(result, i, is_unexpected, &verdict->outcomes[n++]);
        }
    }
    verdict->n_outcomes = n;
    verdict->ok = true;
    for (uint32_t i = 0; i < n; i++) {
        verdict->ok = verdict->ok && verdict->outcomes[i].ok;
    }
    return SCENARIO_OK;
}

void scenario_verdict_release(struct scenario_verdict *verdict)
{
    free(verdict->outcomes);
    memset(verdict, 0, sizeof(*verdict));
}
