// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/run/result_json.h"

#include "experiment/run/bounds.h"
#include "experiment/run/columns.h"
#include "experiment/run/cost.h"
#include "experiment/run/cut_off.h"
#include "experiment/run/diagnosis.h"
#include "experiment/run/judge.h"
#include "experiment/run/rules.h"
#include "hazards/print.h"
#include "loader/times.h"
#include "util/json.h"
#include "util/names.h"

#define RESULT_SCHEMA 1

// The objects that hold the columns, by the beginning of their names. The first match counts.
static const char *const prefixes[] = {"job_",          "io_event_store_", "io_replay_",
                                       "io_requests_",  "io_backlog_loss_", "io_faultless_",
                                       "io_",           "protection_",     "jobmanager_",
                                       "taskmanager_",  "history_",        ""};

// Writes the columns of one of those objects as members of the open one.
static void write_columns(const struct run_view *run, const char *prefix, struct util_json *json)
{
    struct run_value values[RUN_COLUMN_COUNT];

    run_columns_fill(run, values);
    for (uint32_t i = 0; i < RUN_COLUMN_COUNT; i++) {
        const char *name = run_column(i)->name;
        const char *const *own = prefixes;

        while (!util_starts_with(name, *own)) {
            own++;
        }
        if (strcmp(*own, prefix) == 0) {
            util_json_put_optional(json, name + strlen(prefix), !values[i].null, values[i].value);
        }
    }
}

// Writes an object that has only columns.
static void write_object(const struct run_view *run, const char *key, const char *prefix,
                         struct util_json *json)
{
    util_json_put_object(json, key);
    write_columns(run, prefix, json);
    util_json_end_object(json);
}

static void write_identity(const struct run_view *run, struct util_json *json)
{
    static const char *const layers[] = {"F1", "F2", "F3", "F4", "F5", "F6"};
    const struct model_result *r = run->result;

    util_json_put_i64(json, "schema", RESULT_SCHEMA);
    util_json_put_string(json, "recoup", run->version);
    util_json_put_string(json, "scenario", run->scenario->name);
    util_json_put_string(json, "profile", run_scenario_profile(run->scenario));
    util_json_put_u64(json, "seed", run->scenario->config.seed);
    write_columns(run, "", json);
    util_json_put_hex(json, "fingerprint", r->fingerprint, sizeof(r->fingerprint));
    util_json_put_object(json, "fingerprint_layers");
    for (size_t i = 0; i < sizeof(r->layers) / sizeof(r->layers[0]); i++) {
        util_json_put_hex(json, layers[i], r->layers[i], sizeof(r->layers[i]));
    }
    util_json_end_object(json);
}

static void write_job(const struct run_view *run, struct util_json *json)
{
    const struct model_result *r = run->result;
    const struct run_outcomes outcomes = run_outcomes_of_run(run);
    int64_t effective_ns;
    bool effective_known = run_effective_delay(run, &effective_ns);

    util_json_put_object(json, "job");
    util_json_put_string(json, "state", model_job_state_name(r->state));
    util_json_put_string(json, "outcome", model_outcome_name(model_result_outcome(r)));
    run_diagnosis_json(&r->diagnosis, json);
    run_cut_off_json(&outcomes, json);
    write_columns(run, "job_", json);
    util_json_put_optional(json, "effective_delay_ns", effective_known, effective_ns);
    util_json_end_object(json);
}

// Over all stages; only causes that occurred.
static void write_lost_work(const struct model_result *r, struct util_json *json)
{
    util_json_put_object(json, "lost_work_by_cause");
    for (uint32_t cause = 0; cause < MODEL_CAUSE_COUNT; cause++) {
        struct model_lost sum = {0, 0};

        for (uint32_t stage = 0; stage < r->n_stages; stage++) {
            const struct model_lost *lost = &r->lost[(size_t)stage * MODEL_CAUSE_COUNT + cause];

            sum.ns += lost->ns;
            sum.attempts += lost->attempts;
        }
        if (sum.attempts == 0 && sum.ns == 0) {
            continue;
        }
        util_json_put_object(json, model_cause_name((enum model_cause)cause));
        util_json_put_i64(json, "ns", sum.ns);
        util_json_put_u64(json, "attempts", sum.attempts);
        util_json_end_object(json);
    }
    util_json_end_object(json);
}

static void write_failovers(const struct model_result *r, struct util_json *json)
{
    util_json_put_array(json, "failovers");
    for (uint32_t i = 0; i < r->n_failovers; i++) {
        const struct model_failover *f = &r->failovers[i];

        util_json_object(json);
        util_json_put_i64(json, "at_ns", f->at_ns);
        util_json_put_i64(json, "outage_ns", f->outage_ns);
        util_json_put_object(json, "phases");
        for (uint32_t p = 0; p < MODEL_PHASE_COUNT; p++) {
            util_json_put_i64(json, model_phase_name((enum model_phase)p), f->phase_ns[p]);
        }
        util_json_end_object(json);
        util_json_put_string(json, "result", model_failover_result_name(f->result));
        util_json_put_u64(json, "events_replayed", f->events_replayed);
        util_json_put_u64(json, "finished_recovered", f->finished_recovered);
        util_json_put_u64(json, "finished_forgotten", f->finished_forgotten);
        util_json_end_object(json);
    }
    util_json_end_array(json);
}

static void write_io(const struct run_view *run, struct util_json *json)
{
    util_json_put_object(json, "io");
    write_object(run, "event_store", "io_event_store_", json);
    write_object(run, "replay", "io_replay_", json);
    write_object(run, "requests", "io_requests_", json);
    write_columns(run, "io_", json);
    write_object(run, "backlog_loss", "io_backlog_loss_", json);
    if (run->result->faultless_io.is_known) {
        write_object(run, "faultless", "io_faultless_", json);
    }
    util_json_end_object(json);
}

static void write_storage_hits(const struct model_fault *fault, const struct model_fired *fired,
                               struct util_json *json)
{
    const struct model_storage_hits *log = &fired->hits[MODEL_USE_EVENT_LOG];

    util_json_put_string(json, "error",
                         fault->error != 0 ? model_storage_error_name(fault->error) : NULL);
    util_json_put_string(json, "first_operation",
                         log->count > 0 ? model_storage_op_name(log->op) : NULL);
    util_json_put_u64(json, "operations", log->count);
    util_json_put_u64(json, "job_loads", fired->hits[MODEL_USE_JOB_LOAD].count);
    util_json_put_u64(json, "job_results", fired->hits[MODEL_USE_JOB_RESULT].count);
    util_json_put_u64(json, "client_timeouts",
                      log->expired + fired->hits[MODEL_USE_JOB_LOAD].expired +
                          fired->hits[MODEL_USE_JOB_RESULT].expired);
}

static void write_faults(const struct run_view *run, struct util_json *json)
{
    util_json_put_array(json, "faults");
    for (uint32_t i = 0; i < run->result->n_fired; i++) {
        const struct model_fired *fired = &run->result->fired[i];
        const struct model_fault *fault = &run->scenario->config.faults[fired->fault];
        char target[RUN_TARGET_SIZE];

        util_json_object(json);
        util_json_put_string(json, "name", fault->name);
        util_json_put_string(json, "kind", run_fault_kind_name(fault));
        util_json_put_string(json, "target", run_fault_target(target, fault, fired));
        util_json_put_optional(json, "at_ns", fired->fired, fired->at_ns);
        util_json_put_bool(json, "fired", fired->fired);
        util_json_put_u64(json, "times", fired->times);
        if (fault->trigger == MODEL_TRIGGER_AT_TIMES) {
            util_json_put_u64(json, "skipped", fired->misses);
        }
        if (fault->process == MODEL_PROCESS_STORAGE) {
            write_storage_hits(fault, fired, json);
        }
        util_json_end_object(json);
    }
    util_json_end_array(json);
}

static void write_history(const struct run_view *run, struct util_json *json)
{
    const struct model_result *r = run->result;

    if (r->history.has_start) {
        util_json_put_object(json, "history");
        util_json_put_string(json, "start", scenario_time_text(r->history.start_ns).text);
        write_columns(run, "history_", json);
        util_json_end_object(json);
    }
}

static void write_findings(const struct run_view *run, struct util_json *json)
{
    const struct model_result *r = run->result;

    struct hazard_context context;

    util_json_put_array(json, "findings");
    for (uint32_t i = 0; i < r->n_findings; i++) {
        const struct model_finding *f = &r->findings[i];

        util_json_object(json);
        util_json_put_string(json, "invariant", f->invariant);
        util_json_put_string(json, "hazard", f->hazard);
        util_json_put_i64(json, "at_ns", f->at_ns);
        util_json_put_u64(json, "event", f->event);
        util_json_put_string(json, "message", f->message);
        if (i == 0) {
            context = run_context(run);
        }
        hazard_violation_json(&context, f->root, json);
        util_json_end_object(json);
    }
    util_json_end_array(json);
    util_json_put_u64(json, "findings_total", r->findings_total);
}

static const char *bound_name(enum scenario_bound bound)
{
    switch (bound) {
    case SCENARIO_AT_LEAST:
        return "at-least";
    case SCENARIO_AT_MOST:
        return "at-most";
    case SCENARIO_EQUALS:
        return "equals";
    case SCENARIO_BETWEEN:
        return "between";
    }
    return NULL;
}

static void write_bound(const struct scenario_outcome *outcome, struct util_json *json)
{
    const struct scenario_expectation *expectation = outcome->expectation;

    util_json_put_string(json, "bound", bound_name(expectation->bound));
    if (expectation->bound == SCENARIO_BETWEEN) {
        util_json_put_array(json, "limit");
        util_json_i64(json, expectation->a);
        util_json_i64(json, expectation->b);
        util_json_end_array(json);
    } else {
        util_json_put_i64(json, "limit", expectation->a);
    }
    util_json_put_optional(json, "value", outcome->computed, outcome->value);
}

static void write_expectations(const struct run_view *run, struct util_json *json)
{
    const struct scenario_verdict *verdict = run->verdict;

    util_json_put_array(json, "expectations");
    for (uint32_t i = 0; i < verdict->n_outcomes; i++) {
        const struct scenario_outcome *outcome = &verdict->outcomes[i];
        const bool passes = run_passes(run, outcome);

        util_json_object(json);
        util_json_put_string(json, "metric", outcome->metric);
        util_json_put_bool(json, "ok", passes);
        if (outcome->ok && !passes) {
            util_json_put_bool(json, "not_tested", true);
        }
        if (outcome->kind == SCENARIO_OUTCOME_BOUND && outcome->expectation != NULL) {
            write_bound(outcome, json);
        }
        if (outcome->invariant != NULL) {
            util_json_put_string(json, "invariant", outcome->invariant);
        }
        util_json_put_string(json, "message", outcome->text);
        util_json_end_object(json);
    }
    util_json_end_array(json);
}

static void write_untested_bounds(const struct scenario *scenario, struct util_json *json)
{
    if (scenario->n_statistical_bounds == 0) {
        return;
    }
    util_json_put_array(json, "statistical_bounds");
    for (uint32_t i = 0; i < scenario->n_statistical_bounds; i++) {
        const struct run_bound bound =
            run_bound_untested(&scenario->statistical_bounds[i], RUN_BOUND_ONE_RUN);

        run_bound_json(&bound, json);
    }
    util_json_end_array(json);
}

static void write_basis(const struct scenario *scenario, struct util_json *json)
{
    util_json_put_array(json, "assumed");
    for (uint32_t i = 0; i < scenario->n_values; i++) {
        const struct scenario_value *value = &scenario->values[i];

        if (value->assumed) {
            util_json_object(json);
            util_json_put_string(json, "path", value->path);
            util_json_put_string(json, "value", value->value);
            util_json_put_string(json, "source", value->source);
            util_json_end_object(json);
        }
    }
    util_json_end_array(json);
    hazard_incomplete_json(scenario->missing, json);
    util_json_put_strings(json, "not_modelled", scenario->not_modelled, scenario->n_not_modelled);
}

void run_view_json(const struct run_view *run, struct util_text *text)
{
    struct run_judgement judgement = run_judge_run(run);
    struct util_json json;

    util_json_begin(&json, text);
    write_identity(run, &json);
    write_job(run, &json);
    write_lost_work(run->result, &json);
    write_failovers(run->result, &json);
    write_io(run, &json);
    write_object(run, "protection", "protection_", &json);
    write_object(run, "jobmanager", "jobmanager_", &json);
    write_object(run, "taskmanager", "taskmanager_", &json);
    write_faults(run, &json);
    write_history(run, &json);
    write_findings(run, &json);
    run_judgement_json(&judgement, &json);
    run_judgement_release(&judgement);
    write_expectations(run, &json);
    write_untested_bounds(run->scenario, &json);
    write_basis(run->scenario, &json);
    util_json_end(&json);
}
