// SPDX-License-Identifier: GPL-3.0-or-later
//
// Hazards by which TaskManagers lose the result partitions of finished subtasks.
#include "hazards/check.h"
#include "util/units.h"

#define KEY_MAX_TIMEOUT "cluster.registration.max-timeout"
#define KEY_REPLACEMENT "resourcemanager.taskmanager-registration.timeout"

#define DEFAULT_HEARTBEAT_NS (50 * NS_PER_S)
#define SHORT_HEARTBEAT_NS (10 * NS_PER_S)

static int64_t round_up(int64_t ns, int64_t unit_ns)
{
    return (ns + unit_ns - 1) / unit_ns * unit_ns;
}

// --- K8S-RACE ------------------------------------------------------------------------------------

// How long after a crash the lease can expire at the earliest.
static int64_t earliest_election_ns(struct hazard_check *check)
{
    return hazard_value(check, KEY_LEASE).number - hazard_value(check, KEY_LEASE_RETRY).number;
}

static bool race_applies(struct hazard_check *check)
{
    if (!hazard_recovers(check) || hazard_ha(check) != MODEL_HA_KUBERNETES) {
        return false;
    }
    int64_t heartbeat_ns = hazard_value(check, KEY_HEARTBEAT_TIMEOUT).number;
    hazard_describe(check, KEY_HEARTBEAT_TIMEOUT,
                    "TaskManagers release their partitions if they find a new leader before "
                    "heartbeat.timeout (%s) expires. The lease lasts only %s.",
                    hazard_duration(heartbeat_ns).text,
                    hazard_duration(hazard_value(check, KEY_LEASE).number).text);
    return heartbeat_ns > earliest_election_ns(check);
}

static const char *race_exemption(const struct hazard_job *job)
{
    return hazard_job_has(job, JOB_PARTITIONS) ? NULL : "the job has no result partitions";
}

// The default heartbeat if the current one is longer, otherwise one that fits into the lease.
static void offer_shorter_heartbeat(struct hazard_check *check, int64_t current_ns,
                                    int64_t margin_ns)
{
    struct hazard_fix *fix = &check->finding->alternative;
    bool is_long = current_ns > DEFAULT_HEARTBEAT_NS;
    int64_t timeout_ns = is_long ? DEFAULT_HEARTBEAT_NS : SHORT_HEARTBEAT_NS;
    if (timeout_ns >= current_ns) {
        return;
    }
    hazard_fix_set(check->context, fix, HAZARD_CLUSTER, KEY_HEARTBEAT_TIMEOUT,
                   hazard_duration(timeout_ns).text);
    if (hazard_value(check, KEY_HEARTBEAT_INTERVAL).number > timeout_ns / 5) {
        hazard_fix_set(check->context, fix, HAZARD_CLUSTER, KEY_HEARTBEAT_INTERVAL,
                       hazard_duration(timeout_ns / 5).text);
    }
    if (timeout_ns > earliest_election_ns(check)) {
        hazard_fix_set(check->context, fix, HAZARD_JOBMANAGER, KEY_LEASE,
                       hazard_duration(timeout_ns + margin_ns).text);
    }
    hazard_cost(fix,
                "A GC pause of more than %s then fails a TaskManager, and such a stall of the "
                "JobManager's main thread fails every task of the job.",
                hazard_duration(timeout_ns).text);
    check->finding->prefers_alternative = current_ns > 2 * DEFAULT_HEARTBEAT_NS;
}

static void race_fix(struct hazard_check *check)
{
    int64_t heartbeat_ns = hazard_value(check, KEY_HEARTBEAT_TIMEOUT).number;
    int64_t margin_ns = hazard_value(check, KEY_LEASE_RETRY).number + HAZARD_LEASE_MARGIN_NS;
    int64_t lease_ns = heartbeat_ns + margin_ns;
    char added[UTIL_UNITS_SIZE];
    hazard_raise(check, HAZARD_JOBMANAGER, KEY_LEASE, lease_ns);
    hazard_cost(&check->finding->fix, "Each failover takes about %s longer.",
                util_duration(added, lease_ns - hazard_value(check, KEY_LEASE).number));
    offer_shorter_heartbeat(check, heartbeat_ns, margin_ns);
}

static const struct hazard race = {
    .name = "K8S-RACE",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H35",
    .severity = HAZARD_ERROR,
    .title = "a JobManager crash can fail the job",
    .benefit = "Keeps a JobManager crash from failing the job.",
    .description = "With Kubernetes high availability, a TaskManager can find the new leader "
                   "before it has noticed the crash. It then releases its partitions, and the job "
                   "fails on the first missing one. This is possible if heartbeat.timeout is "
                   "longer than lease-duration minus retry-period, as it is by default.",
    .evidence = "Flink 1.20.1: all finished work was lost in 9 of 9 crashes with a mock API server "
                "and a 40 MB jar, and in 8 of 9 with kube-apiserver and a 35 kB jar. Also observed "
                "on 2.3.0. With the mock, the longer lease prevented it in 3 of 3 and the shorter "
                "heartbeat in 2 of 2.",
    .remedy = "Set " KEY_LEASE
              " to heartbeat.timeout plus retry-period plus 20 s (75 s with the defaults). "
              "Alternatively, shorten heartbeat.timeout to 10 s and heartbeat.interval to 2 s.",
    .cost = "Each failover takes longer by the time added to the lease. Runs without a crash are "
            "not affected.",
    .caveat = "Use the shorter heartbeat only if no GC pause is that long.",
    .side_effects = "A cluster that starts under the name of one that was killed waits for the old "
                    "lease to expire.",
    .estimate = "estimates.address-removed",
    .estimate_event = "the old leader's address is removed in time, which avoids the issue",
    .estimate_overrides = "ha.old-address",
    .is_verified = true,
    .has_policy = true,
    .applies = race_applies,
    .exemption = race_exemption,
    .fix = race_fix,
};

// --- REG-TWICE -----------------------------------------------------------------------------------

static bool registration_applies(struct hazard_check *check)
{
    int64_t timeout_ns = hazard_value(check, KEY_INITIAL_TIMEOUT).number;
    hazard_describe(check, KEY_INITIAL_TIMEOUT,
                    "A TaskManager registers twice if the JobManager takes over %s to reply.",
                    hazard_duration(timeout_ns).text);
    return hazard_recovers(check) &&
           (timeout_ns < 5 * NS_PER_S || timeout_ns <= check->context->job.reconnect_ns);
}

static void registration_fix(struct hazard_check *check)
{
    int64_t timeout_ns = round_up(check->context->job.reconnect_ns + NS_PER_S, 10 * NS_PER_S);
    hazard_raise(check, HAZARD_TASKMANAGER, KEY_INITIAL_TIMEOUT, timeout_ns);
    if (hazard_value(check, KEY_MAX_TIMEOUT).number < timeout_ns) {
        hazard_raise(check, HAZARD_TASKMANAGER, KEY_MAX_TIMEOUT, 3 * timeout_ns);
    }
    hazard_cost(&check->finding->fix, "A lost registration is retried after %s.",
                hazard_duration(timeout_ns).text);
    const struct scenario *scenario = check->context->scenario;
    if (scenario != NULL && scenario->config.cluster.asked == MODEL_ASKED_TWICE) {
        hazard_cost(&check->finding->fix,
                    "This scenario forces the issue, so also remove cluster.asked from it.");
    }
}

static const struct hazard registration = {
    .name = "REG-TWICE",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H30",
    .severity = HAZARD_ERROR,
    .title = "recovered partitions can be deleted",
    .benefit = "Keeps a new JobManager from deleting recovered partitions.",
    .description =
        "A TaskManager repeats its registration if the JobManager does not reply within "
        "cluster.registration.initial-timeout (100 ms). The JobManager then asks for its "
        "partitions twice, treats the second report as late and releases them. The job fails. The "
        "risk grows with the number of TaskManagers and the load on the JobManager.",
    .evidence =
        "Flink 1.20.5: 7 of 28 crashes, and 3 of 3 with six TaskManagers. With the fix: 0 of 7. "
        "SQL and DataStream jobs on an overloaded machine: 4 of 11, and 0 of 28 with the fix.",
    .remedy = "Set cluster.registration.initial-timeout to 10 s on the TaskManagers.",
    .cost = "A lost registration is retried later, also when the cluster starts.",
    .side_effects = "A TaskManager whose first registration gets no answer joins up to 10 s later.",
    .estimate = "estimates.busy-master",
    .estimate_event = "the new JobManager is short of CPU time",
    .estimate_overrides = "cluster.asked|cluster.reconnect",
    .is_verified = true,
    .has_policy = true,
    .applies = registration_applies,
    .fix = registration_fix,
};

// --- WORKER-TIMER and STUCK-WORKER ---------------------------------------------------------------

// How long the job can run after a crash: one failover, and then all of the job.
static int64_t time_after_crash_ns(struct hazard_check *check)
{
    const struct hazard_job *job = &check->context->job;
    if (!job->is_known) {
        return 0;
    }
    bool is_adaptive = hazard_value(check, KEY_AUTO_PARALLELISM).number != 0;
    // The fix for STORE-HANG may still disable auto-parallelism.
    int64_t duration_ns = job->fixed_duration_ns;
    if (is_adaptive && (!hazard_is_object_store(check) || job->max_duration_ns > duration_ns)) {
        duration_ns = job->max_duration_ns;
    }
    return duration_ns + job->restart_ns + hazard_value(check, KEY_WORKER_WAIT).number +
           hazard_value(check, KEY_HEARTBEAT_TIMEOUT).number;
}

static bool timer_applies(struct hazard_check *check)
{
    int64_t timeout_ns = hazard_value(check, KEY_RETENTION).number;
    hazard_describe(check, KEY_RETENTION,
                    "TaskManagers can release their partitions %s after the crash. The timeout "
                    "must exceed the job's duration.",
                    hazard_duration(timeout_ns).text);
    return hazard_recovers(check) &&
           (timeout_ns < NS_PER_HOUR || timeout_ns < time_after_crash_ns(check));
}

static void stuck_worker_fix(struct hazard_check *check)
{
    if (!hazard_value(check, KEY_REPLACEMENT).is_set) {
        hazard_set(check, HAZARD_JOBMANAGER, KEY_REPLACEMENT, "5 min");
    }
}

// The time that TaskManagers have to start falls back to KEY_RETENTION. Whole days there were set
// against WORKER-TIMER, and any shorter value may be what slow TaskManagers need.
static void keep_start_timeout(struct hazard_check *check)
{
    int64_t current_ns = hazard_value_for(check, CONFIG_MASTER, KEY_RETENTION).number;
    if (current_ns >= NS_PER_DAY) {
        stuck_worker_fix(check);
    } else if (!hazard_value(check, KEY_REPLACEMENT).is_set) {
        hazard_set(check, HAZARD_JOBMANAGER, KEY_REPLACEMENT, hazard_duration(current_ns).text);
    }
}

static void timer_fix(struct hazard_check *check)
{
    int64_t needed_ns = time_after_crash_ns(check);
    int64_t timeout_ns = round_up(needed_ns + needed_ns / 2 + 1, NS_PER_DAY);
    if (hazard_value(check, KEY_RETENTION).number >= timeout_ns) {
        return;
    }
    hazard_raise(check, HAZARD_TASKMANAGER, KEY_RETENTION, timeout_ns);
    keep_start_timeout(check);
    hazard_cost(&check->finding->fix, "Unused partitions and TaskManagers can stay for %s.",
                hazard_duration(timeout_ns).text);
}

static const struct hazard timer = {
    .name = "WORKER-TIMER",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H36",
    .severity = HAZARD_ERROR,
    .title = "the job can fail after it has recovered",
    .benefit = "Keeps TaskManagers from dropping partitions after a recovery.",
    .description =
        "At a crash, each TaskManager starts a timer of taskmanager.registration.timeout (5 min). "
        "A new JobManager that recovers no partition never cancels it. When the timer expires, the "
        "TaskManager releases everything that was produced since. This happens after a crash early "
        "in the job, in its first stage on an object store, or while a source without batch "
        "snapshots is read.",
    .evidence = "Flink 1.20.1 with shorter timers: 7 of 7 crashes. With the fix: 0 of 1.",
    .remedy = "Set " KEY_RETENTION
              " on the TaskManagers to more than the job's duration. Recoup uses 1.5 times a high "
              "estimate of it, rounded up to whole days. Also set " KEY_REPLACEMENT
              " on the JobManager to the previous value, 5 min by default (see STUCK-WORKER).",
    .cost = "Unused partitions stay on disk until the timeout, and a TaskManager that holds them "
            "is not released as idle. A TaskManager without a JobManager also runs that long. Both "
            "can keep pods allocated.",
    .caveat = "The disks need room for the partitions of abandoned jobs.",
    .side_effects = "A TaskManager that outlives its cluster, such as a standalone one after an "
                    "application has ended, no longer exits after 5 min. Stop it with the job.",
    .is_verified = true,
    .has_policy = true,
    .applies = timer_applies,
    .fix = timer_fix,
};

static bool stuck_worker_applies(struct hazard_check *check)
{
    int64_t timeout_ns = hazard_value_for(check, CONFIG_MASTER, KEY_RETENTION).number;
    hazard_describe(check, KEY_RETENTION, KEY_REPLACEMENT " falls back to " KEY_RETENTION " (%s).",
                    hazard_duration(timeout_ns).text);
    return timeout_ns >= NS_PER_HOUR && !hazard_value(check, KEY_REPLACEMENT).is_set;
}

static const struct hazard stuck_worker = {
    .name = "STUCK-WORKER",
    .impact = HAZARD_LOST_WORK,
    .basis = HAZARD_WAS_RUN,
    .severity = HAZARD_WARNING,
    .title = "a TaskManager that fails to start is replaced late",
    .benefit = "Replaces a TaskManager that fails to start sooner.",
    .description =
        "On native Kubernetes and YARN, Flink replaces a TaskManager that never registers, for "
        "example after a failed image pull. The timeout for this falls back to " KEY_RETENTION
        ". An hour or more there stalls jobs without any JobManager crash.",
    .evidence = "Flink 1.20.1 on native Kubernetes, one run each: the pod was replaced after 5 min "
                "by default, not within 7 min with a value of 1 d, and on time with the fix.",
    .remedy = "Set " KEY_REPLACEMENT " to 5 min on the JobManager.",
    .cost = "A TaskManager must start within 5 min, as by default.",
    .side_effects =
        "A TaskManager that needs over 5 min to start, for example to pull its image, is replaced.",
    .is_verified = true,
    .applies = stuck_worker_applies,
    .fix = stuck_worker_fix,
};

// --- late and interrupted processes --------------------------------------------------------------

// How long after the election a healthy TaskManager may need to report its partitions.
static int64_t report_delay_ns(struct hazard_check *check)
{
    return 5 * NS_PER_S + check->context->job.reconnect_ns;
}

static bool wait_applies(struct hazard_check *check)
{
    int64_t wait_ns = hazard_value(check, KEY_WORKER_WAIT).number;
    hazard_describe(check, KEY_WORKER_WAIT,
                    "The new JobManager waits only %s for the TaskManagers.",
                    hazard_duration(wait_ns).text);
    return hazard_recovers(check) && wait_ns < report_delay_ns(check);
}

static void wait_fix(struct hazard_check *check)
{
    const struct scenario *scenario = check->context->scenario;
    int64_t pause_ns = 0;
    for (uint32_t i = 0; scenario != NULL && i < scenario->config.n_faults; i++) {
        const struct model_fault *fault = &scenario->config.faults[i];
        if (fault->process == MODEL_PROCESS_WORKER && fault->kind == MODEL_FAULT_FREEZE &&
            fault->lasts_ns > pause_ns) {
            pause_ns = fault->lasts_ns;
        }
    }
    // Retried registrations take up to three times as long as the reply.
    int64_t wait_ns = round_up(3 * report_delay_ns(check) + pause_ns, 30 * NS_PER_S);
    hazard_raise(check, HAZARD_JOBMANAGER, KEY_WORKER_WAIT, wait_ns);
    hazard_cost(&check->finding->fix, "A lost TaskManager delays a failover by %s.",
                hazard_duration(wait_ns).text);
}

static const struct hazard wait_short = {
    .name = "WAIT-SHORT",
    .impact = HAZARD_LOST_WORK,
    .basis = HAZARD_WAS_RUN,
    .option = KEY_WORKER_WAIT,
    .numbers = "H32",
    .severity = HAZARD_WARNING,
    .title = "TaskManagers report their partitions too late",
    .benefit = "Gives the TaskManagers time to report their partitions.",
    .description = "A new JobManager waits for the previous TaskManagers until " KEY_WORKER_WAIT
                   " expires. Subtasks whose partitions are reported later run again.",
    .evidence = "Flink 1.20.5: 6 of 8 finished subtasks ran again with 5 s, and none with 60 s.",
    .remedy =
        "Set " KEY_WORKER_WAIT
        " to more than the TaskManagers need to reconnect, and at least to the default of 30 s.",
    .cost = "A lost TaskManager delays a failover by the whole timeout.",
    .side_effects = "None. Only a JobManager that recovers a job waits.",
    .example = "scenarios/worker-too-late.yaml",
    .example_result = "Recovered 27 of 88 finished subtasks",
    .has_policy = true,
    .applies = wait_applies,
    .fix = wait_fix,
};

static const struct hazard master_wakes = {
    .name = "MASTER-WAKES",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_PARTLY_RUN,
    .numbers = "H35",
    .severity = HAZARD_WARNING,
    .title = "a frozen JobManager resumes and disrupts its successor",
    .description =
        "A JobManager that freezes for longer than its leadership lasts may resume while its "
        "successor runs the job. The TaskManagers then disconnect from the successor, fail their "
        "tasks and release their partitions. The old JobManager also appends to the event log, so "
        "a later recovery may wait for partitions that no longer exist.",
    .evidence = "Flink 1.20.1 with ZooKeeper: 6 of 6, and the wait in 2 of 2. For Kubernetes, read "
                "in Flink's source.",
    .remedy = "Kill a JobManager that freezes, and check its host, memory and GC logs. With a "
              "restart strategy the job survives, but finished work runs again.",
};

static const struct hazard leader_first = {
    .name = "LEADER-FIRST",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_PARTLY_RUN,
    .numbers = "H35",
    .severity = HAZARD_NOTE,
    .title = "a TaskManager that missed the loss of leadership releases its partitions",
    .description =
        "A TaskManager keeps its partitions only if it notices the loss of the old leader before "
        "it finds the new one or is disconnected. K8S-RACE and STOP are the common causes. Other "
        "causes are a pause or a network fault during the failover, and a JobManager pause that "
        "suspends its connection to ZooKeeper.",
    .evidence = "Read in Flink's source. The JobManager pause was observed (see TIMEOUTS).",
    .remedy = "For a JobManager pause, see TIMEOUTS. Otherwise no option prevents it, but a "
              "restart strategy lets the job continue (see NO-RESTART).",
};

// The role with the shorter heartbeat timeout, which ends a connection first.
static enum config_role impatient_role(struct hazard_check *check)
{
    return hazard_value_for(check, CONFIG_MASTER, KEY_HEARTBEAT_TIMEOUT).number <
                   hazard_value(check, KEY_HEARTBEAT_TIMEOUT).number
               ? CONFIG_MASTER
               : scenario_flink_reader(check->context->config, KEY_HEARTBEAT_TIMEOUT);
}

// Whether only the JobManager has the longer pekko.ask.timeout, where it does not cover its pauses.
static bool workers_ask_sooner(const struct hazard_context *context)
{
    struct hazard_check reading = {.context = context}; // a template must not hide the heartbeat
    return hazard_value(&reading, KEY_ASK_TIMEOUT).number <
               hazard_value_for(&reading, CONFIG_MASTER, KEY_ASK_TIMEOUT).number &&
           !reading.is_unknown;
}

static void describe_ask_timeouts(struct hazard_check *check)
{
    const int64_t masters_ns = hazard_value_for(check, CONFIG_MASTER, KEY_ASK_TIMEOUT).number;
    hazard_describe(check, KEY_ASK_TIMEOUT,
                    "A call uses the caller's timeout, so the TaskManagers wait %s for a paused "
                    "JobManager, and not its %s.",
                    hazard_duration(hazard_value(check, KEY_ASK_TIMEOUT).number).text,
                    hazard_duration(masters_ns).text);
    hazard_locate(check, CONFIG_MASTER, KEY_ASK_TIMEOUT);
}

static bool gc_pause_applies(struct hazard_check *check)
{
    const enum config_role role = impatient_role(check);
    int64_t timeout_ns = hazard_value_for(check, role, KEY_HEARTBEAT_TIMEOUT).number;
    const bool is_short = timeout_ns < 20 * NS_PER_S;
    if (!is_short && workers_ask_sooner(check->context)) {
        describe_ask_timeouts(check);
        return true;
    }
    hazard_describe(check, KEY_HEARTBEAT_TIMEOUT,
                    "A process that pauses for more than %s counts as failed.",
                    hazard_duration(timeout_ns).text);
    hazard_locate(check, role, KEY_HEARTBEAT_TIMEOUT);
    return is_short;
}

// Without a scenario, the length of the pauses is unknown. A TaskManager that hangs for longer than
// a GC pause should be killed, and a longer timeout would only postpone that.
static int64_t longest_pause_ns(const struct scenario *scenario, enum model_fault_process process)
{
    int64_t pause_ns = 0;
    for (uint32_t i = 0; scenario != NULL && i < scenario->config.n_faults; i++) {
        const struct model_fault *fault = &scenario->config.faults[i];
        if (fault->kind == MODEL_FAULT_FREEZE && fault->lasts_ns > pause_ns &&
            fault->process == process && !hazard_fault_hangs_worker(fault)) {
            pause_ns = fault->lasts_ns;
        }
    }
    return pause_ns;
}

int64_t hazard_pause_tolerance_ns(int64_t pause_ns)
{
    return round_up(pause_ns + pause_ns / 5, 5 * NS_PER_S);
}

static void set_ask_timeout(struct hazard_check *check, unsigned processes, int64_t timeout_ns)
{
    hazard_set(check, processes, KEY_ASK_TIMEOUT, hazard_duration(timeout_ns).text);
    hazard_cost(&check->finding->fix, "A call to a hung process fails only after %s.",
                hazard_duration(timeout_ns).text);
}

void hazard_raise_ask_timeout(struct hazard_check *check, int64_t pause_ns)
{
    if (scenario_flink_is_later(check->context->config, KEY_ASK_TIMEOUT)) {
        return;
    }
    // A role whose own value is long enough keeps it.
    unsigned processes = 0;
    if (hazard_value(check, KEY_ASK_TIMEOUT).number < pause_ns) {
        processes |= HAZARD_TASKMANAGER;
    }
    if (hazard_value_for(check, CONFIG_MASTER, KEY_ASK_TIMEOUT).number < pause_ns) {
        processes |= HAZARD_JOBMANAGER;
    }
    if (processes != 0) {
        set_ask_timeout(check, processes, hazard_pause_tolerance_ns(pause_ns));
    }
}

static void raise_heartbeat(struct hazard_check *check, int64_t pause_ns)
{
    // The timeout counts from the last heartbeat before the pause.
    int64_t timeout_ns =
        round_up(pause_ns + hazard_value(check, KEY_HEARTBEAT_INTERVAL).number + 1, 10 * NS_PER_S);
    if (pause_ns == 0 ||
        hazard_value_for(check, impatient_role(check), KEY_HEARTBEAT_TIMEOUT).number >=
            timeout_ns) {
        return;
    }
    hazard_set(check, HAZARD_CLUSTER, KEY_HEARTBEAT_TIMEOUT, hazard_duration(timeout_ns).text);
    hazard_cost(&check->finding->fix, "A process that hangs is noticed only after %s.",
                hazard_duration(timeout_ns).text);
    if (hazard_recovers(check) && hazard_ha(check) == MODEL_HA_KUBERNETES &&
        timeout_ns > earliest_election_ns(check)) {
        int64_t lease_ns =
            timeout_ns + hazard_value(check, KEY_LEASE_RETRY).number + HAZARD_LEASE_MARGIN_NS;
        hazard_raise(check, HAZARD_JOBMANAGER, KEY_LEASE, lease_ns);
        hazard_cost(&check->finding->fix, "The lease prevents K8S-RACE, and delays each failover.");
    }
}

static void gc_pause_fix(struct hazard_check *check)
{
    const struct scenario *scenario = check->context->scenario;
    const int64_t pause_ns = longest_pause_ns(scenario, MODEL_PROCESS_MASTER);
    const int64_t workers_ns = longest_pause_ns(scenario, MODEL_PROCESS_WORKER);
    for (uint32_t i = 0; scenario != NULL && i < scenario->config.n_faults; i++) {
        if (hazard_fault_hangs_worker(&scenario->config.faults[i])) {
            check->finding->remedy = hazard_find("FROZEN-WORKER")->remedy;
        }
    }
    if (check->context->job.incidents[MODEL_INCIDENT_SESSION_EXPIRED]) {
        check->finding->remedy =
            "Set a restart strategy (NO-RESTART). To keep the session too, raise its timeout and "
            "the server's maxSessionTimeout to one and a half times the pause.";
        return;
    }
    raise_heartbeat(check, workers_ns > pause_ns ? workers_ns : pause_ns);
    // A TaskManager that outlasts its pause also gets deployments during it.
    if (workers_ns > pause_ns) {
        hazard_raise_ask_timeout(check, workers_ns);
    } else if (pause_ns == 0 && workers_ask_sooner(check->context)) {
        set_ask_timeout(check, HAZARD_TASKMANAGER,
                        hazard_value_for(check, CONFIG_MASTER, KEY_ASK_TIMEOUT).number);
    } else {
        hazard_raise_ask_timeout(check, pause_ns);
    }
}

static const struct hazard gc_pause = {
    .name = "GC-PAUSE",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_PARTLY_RUN,
    .severity = HAZARD_NOTE,
    .title = "a GC pause can fail a TaskManager or the whole job",
    .benefit = "Keeps a GC pause from counting as a failure.",
    .description = "Flink treats a process as failed when heartbeat.timeout expires, whatever the "
                   "cause. A TaskManager's tasks fail, and its finished subtasks run again. A "
                   "stall of the JobManager's main thread, which sends the heartbeats, fails every "
                   "running task. A subtask that starts or requests a split fails sooner, when "
                   "the paused JobManager does not answer for the TaskManager's pekko.ask.timeout "
                   "(10 s). So does a deployment to a paused TaskManager, after the JobManager's "
                   "timeout. If the roles have different heartbeat timeouts, the shorter one "
                   "counts. A JobManager that resumes with an expired ZooKeeper session can fail "
                   "the job or restart all subtasks before it steps down.",
    .evidence = "Flink's documentation. Flink 1.20.5 and 2.3.0: a JobManager pause of 13 s failed "
                "a job with a FileSource in 2 of 2 runs, and in 0 of 2 with a pekko.ask.timeout of "
                "40 s. Flink 1.20.5: a pause of 20 s also ended the Kubernetes lease, and the "
                "failing job was suspended and recovered in 2 of 2 runs. Flink 1.20.5 and 2.3.0: "
                "with 60 s only on the JobManager, a pause of 15 s failed 3 of 3 runs, and with "
                "60 s only on the TaskManager, 0 of 2. A TaskManager that paused beyond only its "
                "own heartbeat timeout failed 4 of 4 runs. With ZooKeeper, four jobs began to fail "
                "after a pause of 30 s, and the suspension saved two. One expired session lost all "
                "finished work despite job recovery. The timeout of a deployment was read in the "
                "source.",
    .remedy = "Keep heartbeat.timeout and pekko.ask.timeout above the longest pause in your GC "
              "logs, on the JobManager and on the TaskManagers. ZooKeeper's maxSessionTimeout must "
              "be at least one and a half times that pause.",
    .caveat = "An imported job has no deployment time, so only its split requests time out. A "
              "pause that also ends the leadership can suspend a failing job, which then "
              "recovers. With ZooKeeper, that is a race (estimates.failure-first).",
    .last_resort = "heartbeat.timeout and pekko.ask.timeout must exceed the longest pause in your "
                   "GC logs. With ZooKeeper, raise the server's maxSessionTimeout to one and a "
                   "half times that pause.",
    .side_effects = "None, but real failures are noticed later.",
    .example = "scenarios/tpcds/q72-faultless.yaml --set heartbeat.timeout=10s --set "
               "heartbeat.interval=2s --fault '{at: 50%, freeze: taskmanager, for: 15 s}'",
    .example_result = "FAILED after",
    .applies = gc_pause_applies,
    .fix = gc_pause_fix,
};

// Elsewhere, a lost leadership costs only the running subtasks.
static bool zookeeper_break_applies(struct hazard_check *check)
{
    const struct hazard_context *context = check->context;
    bool is_yarn = context->scenario != NULL ? context->scenario->config.master.stops_workers
                                             : config_is_for_yarn(context->config);
    if (!is_yarn || hazard_ha(check) != MODEL_HA_ZOOKEEPER || hazard_is_streaming(check) ||
        hazard_value(check, KEY_TOLERATE).number != 0) {
        return false;
    }
    check->finding->severity = HAZARD_WARNING;
    hazard_describe(check, KEY_TOLERATE,
                    "On YARN, a JobManager that loses its connection to ZooKeeper stops all "
                    "TaskManagers and exits, so all finished work is lost.");
    return true;
}

static void zookeeper_break_fix(struct hazard_check *check)
{
    hazard_set(check, HAZARD_CLUSTER, KEY_TOLERATE, "true");
}

static const struct hazard zookeeper_break = {
    .name = "ZOOKEEPER-BREAK",
    .impact = HAZARD_LOST_WORK,
    .basis = HAZARD_WAS_RUN,
    .failure = SCENARIO_FAILURE_PAUSED,
    .severity = HAZARD_NOTE,
    .title = "a short ZooKeeper outage ends the JobManager's leadership",
    .benefit = "Keeps the leadership through a short loss of ZooKeeper.",
    .description = "The JobManager gives up its leadership when its connection to ZooKeeper is "
                   "suspended, for example during a server restart. It then recovers the job and "
                   "keeps the finished subtasks. On YARN, it stops the TaskManagers and exits, "
                   "which loses all work and uses one application attempt.",
    .evidence = "Flink 1.20.1: 2 of 2. The job resumed 12 s after a restart of 2 s, and 6 s after "
                "a restart of 10 s. The fix also helped in a pause (see TIMEOUTS). "
                "On YARN, one restart lost all work without the fix, and one lost none with it.",
    .remedy = "Set " KEY_TOLERATE " to true.",
    .cost = "Two JobManagers can lead at the same time. A disconnected one acts as the leader "
            "until its session expires.",
    .side_effects = "None while ZooKeeper is reachable.",
    .example = "scenarios/tpcds/q72-faultless.yaml --set preset=standalone-zookeeper --fault '{at: "
               "50%, restart: zookeeper, for: 2 s}'",
    .example_result = "Recovered 1,057 of 1,057 finished subtasks",
    .applies = zookeeper_break_applies,
    .fix = zookeeper_break_fix,
};

static const struct hazard left_overs = {
    .name = "LEFT-OVERS",
    .impact = HAZARD_LOST_WORK,
    .basis = HAZARD_WAS_RUN,
    .numbers = "H33 H34 H31",
    .severity = HAZARD_NOTE,
    .title = "unused partitions stay on disk until the job ends",
    .description =
        "A new JobManager does not release partitions that were consumed before the crash or that "
        "it did not wait for. A TaskManager that registers outside the wait, for example after a "
        "pause, is not asked for its partitions at all. They stay on the TaskManagers' disks until "
        "the job ends.",
    .evidence = "Flink 1.20.5: 16 shuffle files instead of 8 in the last stage, in 2 of 2 crashes.",
    .remedy = "Provide disk space for the output of all stages at once.",
};

const struct hazard *const hazards_of_partitions[] = {
    &race,         &registration, &timer,           &stuck_worker, &wait_short, &master_wakes,
    &leader_first, &gc_pause,     &zookeeper_break, &left_overs,   NULL};
