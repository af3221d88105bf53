// SPDX-License-Identifier: GPL-3.0-or-later
#include <inttypes.h>
#include <stdio.h>

#include "experiment/run/run.h"
#include "sim/assert.h"

const char *run_profile_name(enum recoup_profile profile)
{
    switch (profile) {
    case RECOUP_PROFILE_FLINK_1_20:
        return "flink-1.20";
    case RECOUP_PROFILE_HARDENED:
        return "hardened";
    }
    SIM_ALWAYS(false && "known profile");
    return "";
}

const char *run_scenario_profile(const struct scenario *scenario)
{
    return scenario->profile != NULL ? scenario->profile
                                     : run_profile_name(scenario->config.profile);
}

const char *run_fault_kind_name(const struct model_fault *fault)
{
    switch (fault->kind) {
    case MODEL_FAULT_KILL:
        return fault->loses_power ? "power-loss" : fault->loses_node ? "node-loss" : "kill";
    case MODEL_FAULT_TERMINATE:
        return fault->drains_node ? "drain" : "terminate";
    case MODEL_FAULT_STORE_ERROR:
        return "store-error";
    case MODEL_FAULT_PARTITION:
    case MODEL_FAULT_UNREACHABLE:
        return "partition";
    case MODEL_FAULT_FREEZE:
        return "freeze";
    case MODEL_FAULT_RESTART:
    case MODEL_FAULT_GLOBAL:
        return "restart";
    case MODEL_FAULT_SLOW:
        return "slow";
    }
    SIM_ALWAYS(false && "known kind of fault");
    return "";
}

static const char *fault_target_planned(char *buffer, const struct model_fault *fault)
{
    switch (fault->target) {
    case MODEL_TARGET_RANDOM:
        return "worker random";
    case MODEL_TARGET_EACH:
        return "worker each";
    case MODEL_TARGET_NUMBER:
        (void)snprintf(buffer, RUN_TARGET_SIZE, "worker %" PRIu32, fault->worker);
        return buffer;
    }
    SIM_ALWAYS(false && "known target of a fault");
    return "";
}

const char *run_master_name(enum recoup_profile profile)
{
    return profile == RECOUP_PROFILE_FLINK_1_20 ? "JobManager" : "master";
}

const char *run_fault_target(char buffer[RUN_TARGET_SIZE], const struct model_fault *fault,
                             const struct model_fired *fired)
{
    if (fault->process == MODEL_PROCESS_STORAGE) {
        return fault->metadata != MODEL_METADATA_NONE ? "namenode" : "store";
    }
    if (fault->kind == MODEL_FAULT_RESTART) {
        return "zookeeper";
    }
    if (fault->kind == MODEL_FAULT_GLOBAL) {
        return "job";
    }
    if (fault->process == MODEL_PROCESS_MASTER) {
        return "master";
    }
    if (fired != NULL && fired->fired && fired->worker != RECOUP_NONE) {
        (void)snprintf(buffer, RUN_TARGET_SIZE, "worker %" PRIu32, fired->worker);
        return buffer;
    }
    return fault_target_planned(buffer, fault);
}
