// SPDX-License-Identifier: GPL-3.0-or-later
//
// The headline of a run: how the job ended, after which fault, and why.
#include <inttypes.h>

#include "experiment/run/cut_off.h"
#include "experiment/run/diagnosis.h"
#include "experiment/run/report.h"
#include "experiment/run/report_parts.h"
#include "experiment/run/storage_faults.h"
#include "hazards/print.h"
#include "loader/failure.h"
#include "models/faults/history.h"
#include "models/run.h"
#include "util/units.h"

void run_describe_fault(const struct model_config *config, const struct model_fault *fault,
                        struct util_text *text)
{
    const char *process =
        fault->process == MODEL_PROCESS_MASTER ? run_master_name(config->profile) : "TaskManager";

    switch (fault->kind) {
    case MODEL_FAULT_KILL:
        util_text_format(text, "a %s %s", process,
                         fault->loses_power  ? "power loss"
                         : fault->loses_node ? "node loss"
                                             : "crash");
        break;
    case MODEL_FAULT_TERMINATE:
        util_text_format(text,
                         fault->drains_node ? "a drain of the %s's node" : "a graceful %s shutdown",
                         process);
        break;
    case MODEL_FAULT_FREEZE:
        if (fault->process == MODEL_PROCESS_STORAGE) {
            run_storage_fault(fault, text);
        } else {
            util_text_format(text, "a %s pause", process);
        }
        break;
    case MODEL_FAULT_PARTITION:
    case MODEL_FAULT_UNREACHABLE:
        util_text_add(text, "a network partition");
        break;
    case MODEL_FAULT_STORE_ERROR:
    case MODEL_FAULT_SLOW:
        if (fault->process == MODEL_PROCESS_STORAGE) {
            run_storage_fault(fault, text);
        } else {
            util_text_add(text, "a TaskManager slowdown");
        }
        break;
    case MODEL_FAULT_GLOBAL:
        util_text_add(text, "a global failure");
        break;
    case MODEL_FAULT_RESTART:
        util_text_add(text, "a ZooKeeper restart");
        break;
    }
}

// Whether the faults of a process cost the most work. A run does not divide its losses among the
// faults, but their causes tell those of a TaskManager from those of a failover.
static bool costs_most(const struct model_result *r, enum model_fault_process process)
{
    int64_t worker_ns = 0;
    int64_t failover_ns = 0;
    for (uint32_t i = 0; i < r->n_stages * MODEL_CAUSE_COUNT; i++) {
        const enum model_cause cause = (enum model_cause)(i % MODEL_CAUSE_COUNT);
        if (cause == MODEL_CAUSE_WORKER_FAILURE || cause == MODEL_CAUSE_PARTITION_LOST) {
            worker_ns += r->lost[i].ns;
        } else if (cause >= MODEL_CAUSE_RUNNING_AT_CRASH &&
                   cause <= MODEL_CAUSE_PARTITION_RELEASED) {
            failover_ns += r->lost[i].ns;
        }
    }
    return worker_ns > failover_ns ? process == MODEL_PROCESS_WORKER
                                   : process == MODEL_PROCESS_MASTER && r->n_failovers > 0;
}

// Appends " after a JobManager crash at 12 min 20 s", or the like. Of several faults, it names the
// first one of the costliest process.
static void describe_faults(const struct run_view *run, struct util_text *text)
{
    const struct model_result *r = run->result;
    const struct model_fault *faults = run->scenario->config.faults;
    const struct model_fired *first = NULL;
    bool has_costliest = false;
    uint64_t count = 0;
    char time[UTIL_UNITS_SIZE];

    for (uint32_t i = 0; i < r->n_fired; i++) {
        if (!r->fired[i].fired) {
            continue;
        }
        const bool is_costliest = costs_most(r, faults[i].process);
        // Such a fault counts its operations in `times`.
        count += model_fault_fails_nth(&faults[i]) ? 1 : r->fired[i].times;
        if (first == NULL ||
            (is_costliest == has_costliest ? r->fired[i].at_ns < first->at_ns : is_costliest)) {
            first = &r->fired[i];
            has_costliest = is_costliest;
        }
    }
    if (first == NULL) {
        util_text_add(text, ". No fault was injected");
        return;
    }
    util_text_add(text, " after ");
    if (count > 1) {
        run_report_plural(text, count, "fault");
        util_text_add(text, ", including ");
    }
    run_describe_fault(&run->scenario->config, &faults[first->fault], text);
    util_text_format(text, " at %s", util_duration(time, first->at_ns));
}

static void describe_finished(const struct run_view *run, struct util_text *text)
{
    char time[UTIL_UNITS_SIZE];
    char share[UTIL_UNITS_SIZE];
    int64_t delay = run->result->makespan_ns - run->faultless_makespan_ns;
    uint64_t size = delay < 0 ? 0 - (uint64_t)delay : (uint64_t)delay;

    if (!run->faultless_known) {
        util_text_format(text, "finished in %s", util_duration(time, run->result->makespan_ns));
    } else if (delay == 0) {
        util_text_add(text, "finished on time");
    } else {
        const char *sign = delay < 0 ? "-" : "+";

        (void)util_percent(share, size, (uint64_t)run->faultless_makespan_ns);
        util_text_format(text, "finished %s %s (%s%s)", util_duration(time, (int64_t)size),
                         delay < 0 ? "early" : "late", share[0] == '<' ? "" : sign, share);
    }
}

static void describe_moved_faults(const struct run_view *run, struct util_text *text)
{
    if (!run->faultless_known && run->result->state == MODEL_JOB_TIMEOUT &&
        model_needs_makespan(&run->scenario->config) &&
        !model_history_is_alone(&run->scenario->config)) {
        util_text_add(text, " The job does not finish even without faults, so a fault's time in "
                            "percent is a share of the time until the limit.");
    }
}

// What a commit does to its writers is given as a share of them.
static void describe_affected(const struct run_view *run, uint64_t count, const char *unit,
                              struct util_text *text)
{
    const struct model_config *config = &run->scenario->config;
    const enum model_root_cause root = run->result->diagnosis.root;
    uint64_t writers = 0;

    for (uint32_t i = 0; i < config->n_stages; i++) {
        writers += config->stages[i].is_writer ? run->result->stage_parallelism[i] : 0;
    }
    if (count <= writers && (root == MODEL_ROOT_KAFKA_TIMEOUT || root == MODEL_ROOT_KAFKA_EMPTY ||
                             root == MODEL_ROOT_ICEBERG_EMPTY || root == MODEL_ROOT_RESUBMITTED)) {
        util_text_format(text, "%" PRIu64 " of ", count);
        run_report_plural(text, writers, "writer");
    } else {
        run_report_plural(text, count, unit);
    }
    util_text_char(text, '.');
}

void run_verdict(const struct run_view *run, struct util_text *text)
{
    const struct model_result *r = run->result;
    const struct run_outcomes outcomes = run_outcomes_of_run(run);

    util_text_format(text, "%s ", run->scenario->name);
    if (r->state == MODEL_JOB_FINISHED) {
        describe_finished(run, text);
    } else {
        util_text_add(text, r->state == MODEL_JOB_FAILED      ? "FAILED"
                            : r->state == MODEL_JOB_SUSPENDED ? "was SUSPENDED"
                                                              : "DID NOT FINISH");
    }
    if (r->diagnosis.incident != MODEL_INCIDENT_SUBMISSION_REJECTED) {
        describe_faults(run, text);
    }
    util_text_char(text, '.');
    if (r->splits_missing > 0) {
        util_text_add(text, " WRONG OUTPUT: it lacks the rows of ");
        describe_affected(run, r->splits_missing, run_missing_unit(&r->diagnosis), text);
    }
    if (r->tasks_duplicated > 0) {
        util_text_add(text, " WRONG OUTPUT: it has duplicate rows from ");
        describe_affected(run, r->tasks_duplicated, "subtask", text);
    }
    if (r->leaves_rows) {
        util_text_add(text, " WRONG OUTPUT: a resubmission repeats the rows that it wrote.");
    }
    run_diagnosis_describe(&run->scenario->config, &r->diagnosis, text);
    describe_moved_faults(run, text);
    run_cut_off_describe(&outcomes, NULL, text);
    run_describe_limits(run->scenario, text);
}

void run_describe_failure(const struct scenario *scenario, struct util_text *text)
{
    if (scenario->n_replaced_faults > 0) {
        util_text_format(text, " Simulated: %s", scenario->failure);
        scenario_describe_replaced(scenario->n_replaced_faults, text);
        util_text_char(text, '.');
    }
}

static void describe_not_modelled(const struct scenario *scenario, struct util_text *text)
{
    enum { NAMES_MAX = 4 };

    for (uint32_t i = 0; i < scenario->n_not_modelled && i < NAMES_MAX; i++) {
        util_text_add(text, i > 0 ? ", " : " Not modelled, and so ignored: ");
        util_text_add(text, scenario->not_modelled[i]);
    }
    if (scenario->n_not_modelled > NAMES_MAX) {
        util_text_format(text, " and %" PRIu32 " more", scenario->n_not_modelled - NAMES_MAX);
    }
    util_text_add(text, scenario->n_not_modelled > 0 ? "." : "");
}

void run_describe_limits(const struct scenario *scenario, struct util_text *text)
{
    run_describe_failure(scenario, text);
    if (scenario->config.rejection != MODEL_ROOT_UNKNOWN) {
        return;
    }
    describe_not_modelled(scenario, text);
    if (scenario->no_recovery != NULL) {
        util_text_format(text, " Flink cannot recover finished work: %s.", scenario->no_recovery);
    }
    if (scenario_has_lower_bounds(&scenario->config) && scenario->config.options.recovery_enabled) {
        util_text_add(text, " " SCENARIO_LOWER_BOUNDS);
    }
    hazard_print_incomplete(scenario->missing, text);
}
