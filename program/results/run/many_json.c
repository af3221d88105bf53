// SPDX-License-Identifier: GPL-3.0-or-later
//
// Many runs as JSON. Integers only: means, deviations and quantiles are rounded to the metric's
// unit (1 ns, 1 byte).
#include <math.h>

#include "flink/hazards/print.h"
#include "results/run/judge.h"
#include "results/run/many.h"
#include "util/json.h"

void results_record_json(const struct results_record *record, struct results_json *json)
{
    results_json_put_string(json, "state",
                            model_job_state_name((enum model_job_state)record->facts.state));
    results_json_put_string(json, "outcome", model_outcome_name(results_record_outcome(record)));
    results_diagnosis_json(&record->facts.diagnosis, json);
    results_json_put_hex(json, "fingerprint", record->facts.fingerprint,
                         sizeof(record->facts.fingerprint));
    results_json_put_object(json, "lost_work_by_cause");
    for (uint32_t c = 0; c < MODEL_CAUSE_COUNT; c++) {
        uint64_t attempts;
        int64_t ns = results_record_lost_ns(record, c, &attempts);

        if (ns > 0 || attempts > 0) {
            results_json_put_object(json, model_cause_name((enum model_cause)c));
            results_json_put_i64(json, "ns", ns);
            results_json_put_u64(json, "attempts", attempts);
            results_json_end_object(json);
        }
    }
    results_json_end_object(json);
    results_json_put_u64(json, "findings", record->facts.findings_total);
}

static void put_run(struct results_json *json, const struct results_record *record, uint64_t seed,
                    const char *failure)
{
    int64_t kept;
    int64_t delay_ns;

    results_json_object(json);
    results_json_put_u64(json, "seed", seed);
    if (record == NULL) {
        results_json_put_string(json, "failure", failure);
        results_json_end_object(json);
        return;
    }
    results_record_json(record, json);
    results_json_put_bool(json, "expectations_met", record->facts.expectations_met);
    (void)results_record_cost(record, RESULTS_COST_KEPT, &kept);
    results_json_put_i64(json, "finished_kept", kept);
    results_json_put_object(json, "metrics");
    for (uint32_t c = 0; c < RESULTS_COLUMN_COUNT; c++) {
        results_json_put_optional(json, results_column(c)->name, !record->facts.values[c].null,
                                  record->facts.values[c].value);
    }
    const bool has_delay = results_record_cost(record, RESULTS_COST_EFFECTIVE_DELAY, &delay_ns);

    results_json_put_optional(json, "effective_delay_ns", has_delay, delay_ns);
    results_json_end_object(json);
    results_json_end_object(json);
}

static void put_metric(struct results_json *json, const struct results_spread *spread,
                       enum results_cost metric)
{
    results_json_put_object(json, results_cost_name(metric));
    results_json_put_u64(json, "n", spread->n);
    results_json_put_rounded(json, "mean", spread->mean);
    results_json_put_rounded(json, "sd", spread->sd);
    results_json_put_rounded(json, "min", spread->n > 0 ? (double)spread->min : (double)NAN);
    results_json_put_rounded(json, "p5", spread->p5);
    results_json_put_rounded(json, "p50", spread->p50);
    results_json_put_rounded(json, "p95", spread->p95);
    results_json_put_rounded(json, "max", spread->n > 0 ? (double)spread->max : (double)NAN);
    results_json_end_object(json);
}

static void put_causes(struct results_json *json, const struct results_many_summary *s)
{
    results_json_put_object(json, "lost_work_by_cause");
    for (uint32_t c = 0; c < MODEL_CAUSE_COUNT; c++) {
        if (s->causes[c].runs > 0) {
            results_json_put_object(json, model_cause_name((enum model_cause)c));
            results_json_put_u64(json, "runs", s->causes[c].runs);
            results_json_put_i64(json, "ns_total", s->causes[c].total_ns);
            results_json_put_u64(json, "attempts_total", s->causes[c].attempts);
            results_json_end_object(json);
        }
    }
    results_json_end_object(json);
}

static void put_summary(struct results_json *json, const struct results_many *many,
                        const struct results_many_summary *s)
{
    const struct hazard_context context = hazard_context_of_scenario(many->scenario);

    results_json_put_object(json, "summary");
    results_json_put_u64(json, "runs", s->n);
    results_outcomes_json(&s->overall.outcomes, json);
    results_deadline_json(&s->overall, json);
    results_json_put_object(json, "states");
    for (uint32_t i = MODEL_JOB_RUNNING; i <= MODEL_JOB_TIMEOUT; i++) {
        if (s->states[i] > 0) {
            results_json_put_u64(json, model_job_state_name((enum model_job_state)i), s->states[i]);
        }
    }
    results_json_end_object(json);
    results_json_put_u64(json, "crash_hit", s->hit);
    results_json_put_u64(json, "censored", s->censored);
    results_json_put_u64(json, "expectations_unmet", s->unmet);
    results_json_put_u64(json, "failures", s->failed);
    results_json_put_u64(json, "worst_seed", s->worst_seed);
    results_json_put_object(json, "metrics");
    for (uint32_t m = 0; m < RESULTS_COST_COUNT; m++) {
        put_metric(json, &s->overall.costs[m], (enum results_cost)m);
    }
    results_json_end_object(json);
    put_causes(json, s);
    results_violations_json(&context, s->findings, s->n_findings, json);
    results_fault_counts_json(&many->faults, json);
    if (many->scenario->config.history.is_random) {
        results_json_put_object(json, "metrics_if_hit");
        put_metric(json, &s->hit_delay, RESULTS_COST_EFFECTIVE_DELAY);
        results_json_end_object(json);
    }
    results_bounds_json(many->bounds, many->scenario->n_statistical_bounds, json);
    results_json_end_object(json);
}

void results_many_json(const struct results_many *many, const struct results_many_summary *summary,
                       struct results_text *text)
{
    struct results_judgement judgement = results_judge_many(many);
    struct results_json json;

    results_json_begin(&json, text);
    results_json_put_u64(&json, "schema", 1);
    results_json_put_string(&json, "recoup", many->version);
    results_json_put_string(&json, "scenario", many->scenario->name);
    results_json_put_string(&json, "profile", results_scenario_profile(many->scenario));
    hazard_incomplete_json(many->scenario->missing, &json);
    results_judgement_json(&judgement, &json);
    results_judgement_release(&judgement);
    results_json_put_u64(&json, "asked", many->asked);
    results_json_put_u64(&json, "made", many->n);
    put_summary(&json, many, summary);
    results_json_put_array(&json, "runs");
    for (uint32_t i = 0; i < many->n; i++) {
        put_run(&json, many->records[i], many->seeds[i], many->failures[i]);
    }
    results_json_end_array(&json);
    results_json_end(&json);
}
