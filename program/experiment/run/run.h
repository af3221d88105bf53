// SPDX-License-Identifier: GPL-3.0-or-later
//
// All that is known about one run once it has ended: what every output (text, JSON, database) is
// made from.
#ifndef RECOUP_EXPERIMENT_RUN_RUN_H
#define RECOUP_EXPERIMENT_RUN_RUN_H

#include <stdbool.h>
#include <stdint.h>

#include "loader/metrics.h"
#include "loader/scenario.h"
#include "models/result.h"

struct util_text;

struct run_view {
    const struct scenario *scenario; // everything here is borrowed
    const struct model_result *result;
    const struct scenario_verdict *verdict; // of `expect`
    bool faultless_known;
    int64_t faultless_makespan_ns;
    bool invariants_on;
    bool is_verbose;     // of the text output
    const char *version; // of recoup: "0.1.0"
    const char *command; // that repeats the run; NULL: not printed
    const char *words;   // of that command, without program and seed: "run q72.yaml"; NULL: unknown
    const char *explain_command; // that explains the run; NULL: not printed
};

// "flink-1.20", "hardened".
const char *run_profile_name(enum recoup_profile profile);
// Returns the profile as the scenario names it, which can also be "flink-2.0" or later.
const char *run_scenario_profile(const struct scenario *scenario);
// What users call the process that leads the job: "JobManager" where the recovery is Flink's.
const char *run_master_name(enum recoup_profile profile);
// "kill", "terminate", "store-error".
const char *run_fault_kind_name(const struct model_fault *fault);
// Appends a phrase such as "a JobManager crash".
void run_describe_fault(const struct model_config *config, const struct model_fault *fault,
                        struct util_text *text);

// Appends a sentence if a failure type has replaced faults of the scenario.
void run_describe_failure(const struct scenario *scenario, struct util_text *text);
// Whether the seed decides if the fault is injected, because its time is random.
bool run_fault_has_random_time(const struct model_config *config, const struct model_fault *fault);
// Whether the run has faults, and none of them was injected.
bool run_lacks_injection(const struct model_result *result);
// Whether a fault stayed away, so that the run tests less than its scenario says. If other faults
// were injected, one with a random time may stay away, and so may one after the job has failed.
bool run_lacks_fault(const struct model_config *config, const struct model_result *result,
                     const struct model_fired *fired);
// Appends why a fault never fired: "because the job ended earlier, at 35.6 s".
void run_why_not_fired(const struct model_config *config, const struct model_result *result,
                       const struct model_fired *fired, struct util_text *text);

#define RUN_TARGET_SIZE 32u
// What a fault struck, or would have: "master", "worker 3", "worker random", "worker each",
// "store".
const char *run_fault_target(char buffer[RUN_TARGET_SIZE], const struct model_fault *fault,
                             const struct model_fired *fired);
// Appends the first time of a list that the job does not reach, and how to reach it.
void run_describe_late_list(const struct model_fault *fault, struct util_text *text);

#endif
