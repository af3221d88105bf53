// SPDX-License-Identifier: GPL-3.0-or-later
//
// Why a fault never fired: a scenario whose fault stays away tests less than it seems to, and what
// to write instead depends on the reason.
#include <inttypes.h>

#include "experiment/run/run.h"
#include "loader/times.h"
#include "sim/assert.h"
#include "util/units.h"

bool run_fault_has_random_time(const struct model_config *config, const struct model_fault *fault)
{
    if (fault->trigger == MODEL_TRIGGER_AT_TIMES) {
        return fault->is_recorded && config->history.is_random;
    }
    return !model_fault_follows_event(fault) && fault->law.kind != SIM_LAW_CONSTANT &&
           fault->law.kind != SIM_LAW_TRACE;
}

bool run_lacks_injection(const struct model_result *result)
{
    for (uint32_t i = 0; i < result->n_fired; i++) {
        if (result->fired[i].fired) {
            return false;
        }
    }
    return result->n_fired > 0;
}

bool run_lacks_fault(const struct model_config *config, const struct model_result *result,
                     const struct model_fired *fired)
{
    if (fired->fired) {
        return false;
    }
    return run_lacks_injection(result) ||
           (result->state == MODEL_JOB_FINISHED &&
            !run_fault_has_random_time(config, &config->faults[fired->fault]));
}

// Its moment came, and there was nothing to strike.
static void say_missed(const struct model_config *config, const struct model_fault *fault,
                       int64_t at_ns, struct util_text *text)
{
    char time[UTIL_UNITS_SIZE];

    (void)util_duration(time, at_ns);
    if (fault->kind == MODEL_FAULT_GLOBAL) {
        util_text_format(text, "because the job was not running at %s", time);
    } else if (fault->kind == MODEL_FAULT_SLOW) {
        util_text_format(
            text, "because the TaskManager ran no subtask while it was slow, from %s on", time);
    } else if (fault->process == MODEL_PROCESS_MASTER) {
        util_text_format(text, "because no %s was the leader at %s",
                         run_master_name(config->profile), time);
    } else if (fault->target == MODEL_TARGET_NUMBER) {
        util_text_format(text, "because TaskManager %" PRIu32 " was not running at %s",
                         fault->worker, time);
    } else {
        util_text_format(text, "because no TaskManager was running at %s", time);
    }
}

void run_describe_late_list(const struct model_fault *fault, struct util_text *text)
{
    util_text_format(text,
                     "its first time is %s. To start the job anywhere in this history, set "
                     "`history-start: random`",
                     scenario_time_text(fault->law.points[0].value).text);
}

void run_why_not_fired(const struct model_config *config, const struct model_result *result,
                       const struct model_fired *fired, struct util_text *text)
{
    const struct model_fault *fault = &config->faults[fired->fault];
    uint64_t requests = result->io.requests[fault->op];
    bool too_few = fault->trigger == MODEL_TRIGGER_ON && requests < fault->nth;
    char time[UTIL_UNITS_SIZE];

    SIM_ASSERT(!fired->fired);
    (void)util_duration(time, result->makespan_ns);
    if (fired->missed) {
        say_missed(config, fault, fired->at_ns, text);
    } else if (fault->is_recorded) {
        util_text_format(text, "because its list has no time in the %s of this run", time);
    } else if (fault->trigger == MODEL_TRIGGER_DURING) {
        util_text_format(text, "because the run ended before step %" PRIu64 " of that activity",
                         fault->nth);
    } else if (too_few && requests == 0) {
        util_text_format(text, "because the job event store received no %s request",
                         model_storage_op_name(fault->op));
    } else if (too_few) {
        util_text_format(text, "because store.%s occurred only %" PRIu64 " time%s",
                         model_storage_op_name(fault->op), requests, requests == 1 ? "" : "s");
    } else if (result->state == MODEL_JOB_TIMEOUT) {
        util_text_format(text, "because the simulation stopped earlier, at %s", time);
    } else {
        // What waits for the last subtask to finish waits for the end of the job.
        util_text_format(text, "because the job ended %s, at %s",
                         result->state == MODEL_JOB_FINISHED && fault->trigger == MODEL_TRIGGER_WHEN
                             ? "at the same instant"
                             : "earlier",
                         time);
        if (fault->trigger == MODEL_TRIGGER_AT_TIMES && !run_fault_has_random_time(config, fault)) {
            util_text_add(text, "; ");
            run_describe_late_list(fault, text);
        }
    }
}
