// SPDX-License-Identifier: GPL-3.0-or-later
//
// The graceful shutdown of a JobManager, and the JVM option that prevents it.
#include <stdio.h>
#include <string.h>

#include "hazards/check.h"

#define KEY_JVM_OPTIONS "env.java.opts.jobmanager"
#define KEY_DEFAULT_JVM_OPTIONS "env.java.default-opts.jobmanager"

static bool has_xrs(struct hazard_check *check)
{
    static const char *const keys[] = {KEY_JVM_OPTIONS, "env.java.opts.all", "env.java.opts",
                                       KEY_DEFAULT_JVM_OPTIONS, "env.java.default-opts.all"};
    for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
        if (scenario_flink_has_xrs(hazard_value(check, keys[i]).text)) {
            return true;
        }
    }
    return false;
}

static bool is_standard_option(const char *option)
{
    static const char *const prefixes[] = {"-X",      "--add-",  "-verbose", "-server", "-Dfile.",
                                           "-Duser.", "-Djava.", "-Dsun.",   "-Dlog.",  "-Dlog4j"};
    for (size_t i = 0; i < sizeof(prefixes) / sizeof(prefixes[0]); i++) {
        if (strncmp(option, prefixes[i], strlen(prefixes[i])) == 0) {
            return true;
        }
    }
    return false;
}

// A fix must repeat the current options. An unknown system property could be a password.
static bool can_repeat(const char *options)
{
    static const char plain[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-+=:/ ";
    size_t size = strlen(options);
    if (size + sizeof(" -Xrs") > HAZARD_VALUE_SIZE || strspn(options, plain) < size ||
        scenario_key_is_secret(options)) {
        return false;
    }
    for (const char *at = options; *at != '\0'; at += strspn(at, " ")) {
        if (!is_standard_option(at)) {
            return false;
        }
        at += strcspn(at, " ");
        if (at[-1] == ':') { // followed by a space, it would be YAML syntax
            return false;
        }
    }
    return true;
}

static bool is_pid_1(struct hazard_check *check)
{
    const struct hazard_context *context = check->context;
    if (context->scenario != NULL) {
        return context->scenario->config.master.is_pid_1;
    }
    return (config_is_for_kubernetes(context->config) || hazard_ha(check) == MODEL_HA_KUBERNETES) &&
           context->config->process_namespace != CONFIG_NAMESPACE_SHARED;
}

// Process 1 ignores SIGTERM with -Xrs, and so sees the TaskManagers of a drained node leave.
static bool needs_restart_strategy(struct hazard_check *check)
{
    return is_pid_1(check) && !hazard_has_restart_strategy(check);
}

// Flink's image nests the keys, so the old key env.java.opts would displace one below it.
static bool is_displaced(const struct hazard_check *check, const char *key)
{
    return config_find_above(check->context->config, key) != NULL;
}

static bool stop_applies(struct hazard_check *check)
{
    hazard_describe(check, KEY_JVM_OPTIONS,
                    "A node drain or upgrade discards finished work. To keep it, append -Xrs "
                    "to %s%s.",
                    is_displaced(check, KEY_JVM_OPTIONS) ? KEY_DEFAULT_JVM_OPTIONS
                                                         : KEY_JVM_OPTIONS,
                    needs_restart_strategy(check)
                        ? ", together with a restart strategy or shareProcessNamespace: true"
                        : "");
    // A graceful shutdown flushes the log. Without that, a very short job would often hang.
    const struct hazard_job *job = &check->context->job;
    bool is_too_short = job->is_known && !hazard_is_object_store(check) &&
                        job->max_duration_ns < HAZARD_CRASHES_PER_HANG * HAZARD_SHORT_FLUSH_NS;
    return hazard_recovers(check) && !has_xrs(check) && !is_too_short;
}

// The fix gives all JobManagers one value, which must not replace the other options of any.
static bool is_common(const struct config *config, const char *key, const char *options)
{
    for (const struct config_block *process = NULL;
         (process = config_next_process(config, CONFIG_MASTER, process)) != NULL;) {
        const struct config view = config_view(config, process);
        const char *own = scenario_flink_value(&view, CONFIG_MASTER, key).text;
        size_t size = strlen(options);
        if (strncmp(own, options, size) != 0 ||
            (own[size] != '\0' && strcmp(own + size, size > 0 ? " -Xrs" : "-Xrs") != 0)) {
            return false;
        }
    }
    return true;
}

static bool can_append(struct hazard_check *check, const char *key)
{
    struct scenario_flink_value current = hazard_value(check, key);
    return can_repeat(current.text) && !is_displaced(check, key) &&
           is_common(check->context->config, key, current.text) &&
           (current.setting == NULL ||
            config_keeps_spaces(&check->context->config->blocks[current.setting->block]));
}

static void stop_fix(struct hazard_check *check)
{
    // Flink passes the values of both keys to the JVM.
    const char *key =
        can_append(check, KEY_JVM_OPTIONS) ? KEY_JVM_OPTIONS : KEY_DEFAULT_JVM_OPTIONS;
    // Failed drains can be the price of fewer duplicates, which only the runs of a job can weigh.
    const bool is_weighed =
        hazard_can_duplicate(&check->context->job) && hazard_forbids_duplicates(check->context);

    if (has_xrs(check) || (needs_restart_strategy(check) && !is_weighed) ||
        !can_append(check, key)) {
        return;
    }
    struct scenario_flink_value current = hazard_value(check, key);
    char options[HAZARD_VALUE_SIZE];
    (void)snprintf(options, sizeof(options), "%s%s-Xrs", current.text,
                   current.text[0] != '\0' ? " " : "");
    hazard_set(check, HAZARD_JOBMANAGER, key, options);
    hazard_cost(&check->finding->fix, "%s", check->finding->hazard->cost);
    hazard_limit_early_hangs(check);
}

static const struct hazard stop = {
    .name = "STOP",
    .impact = HAZARD_LOST_WORK,
    .basis = HAZARD_WAS_RUN,
    .failure = SCENARIO_FAILURE_STOPPED,
    .numbers = "H35 H17",
    .severity = HAZARD_WARNING,
    .title = "a graceful shutdown discards finished work",
    .benefit = "Keeps finished work when the JobManager is shut down.",
    .description = "A JobManager that receives SIGTERM disconnects from its TaskManagers, which "
                   "then release all partitions within half a second. On YARN it also stops their "
                   "containers. A node drain, an eviction, an upgrade and `kubectl delete` all "
                   "send SIGTERM. A grace period of 0 does not prevent this, because the kubelet "
                   "raises it to 2 s.",
    .evidence =
        "Flink 1.20.1 and 1.20.5: 6 of 6 shutdowns lost finished work. With -Xrs, 4 of 4 "
        "kept all of it: two with Kubernetes, one through Flink's start script, and one as "
        "process 1 of a PID namespace. Two drains with the JVM as process 1 finished with -Xrs and "
        "a restart strategy, after five task failures. On YARN, 2 of 2 kept all of it with -Xrs "
        "(1.20.5 and 2.3.0).",
    .remedy =
        "Append -Xrs to " KEY_JVM_OPTIONS " or " KEY_DEFAULT_JVM_OPTIONS
        ". SIGTERM then has the effect of a crash, so "
        "apply the other fixes of `recoup advise` too. On Kubernetes, the JVM is process 1 and "
        "then ignores SIGTERM until the grace period ends, so a node drain fails the job "
        "unless it has a restart strategy or the pod has shareProcessNamespace: true.",
    .cost = "No shutdown hooks, and kill -3 ends the JVM. A container takes its whole grace "
            "period to stop. Keep any JVM options that you set elsewhere.",
    .caveat = "-Xrs does not save the partitions of TaskManagers that are evicted too. To prevent "
              "evictions on Kubernetes, use a PodDisruptionBudget with maxUnavailable: 0 that "
              "selects all pods of the cluster, and the annotation "
              "cluster-autoscaler.kubernetes.io/safe-to-evict: \"false\". Node drains then wait "
              "for the job, and for kubernetes.operator.jm-deployment.shutdown-ttl (default 1 "
              "day), so shorten that option. Nothing protects against a change of the "
              "FlinkDeployment. On YARN, use a queue without preemption. `yarn applicationattempt "
              "-fail` shuts the JobManager down without a signal, so -Xrs does not help.",
    .side_effects = "After a signal, the JVM runs no shutdown hooks, so temporary files stay. As "
                    "process 1, it holds up the deletion of its pod for the whole grace period. "
                    "kill -3 terminates the JVM unless the signal is ignored, so use jstack for "
                    "thread dumps.",
    .is_verified = true,
    .is_advice_only = true,
    .has_policy = true,
    .applies = stop_applies,
    .fix = stop_fix,
};

const struct hazard *const hazards_of_shutdown[] = {&stop, NULL};
