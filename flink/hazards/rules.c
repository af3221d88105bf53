// SPDX-License-Identifier: GPL-3.0-or-later
//
// The rules, worst first. A new one takes an entry of the table, its check, and a paragraph of
// docs/flink-hazards.md under its id.
#include "flink/hazards/rules.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "models/config.h"
#include "scenarios/loader/loader.h"

#define SECOND INT64_C(1000000000)
#define QUORUM "high-availability.zookeeper.quorum"
#define LEASE "high-availability.kubernetes.leader-election."
#define REGISTRATION "cluster.registration."
#define PARALLELISM "execution.batch.adaptive.auto-parallelism.enabled"
#define WAIT "execution.batch.job-recovery.previous-worker.recovery.timeout"

static struct scenario_flink_value value_of(const struct doctor_patient *patient, const char *key)
{
    if (patient->unsure != NULL && scenario_flink_is_later(patient->config, key)) {
        *patient->unsure = true;
    }
    return scenario_flink_value(patient->config, scenario_flink_reader(patient->config, key), key);
}

// Where it is set for that role, or would go if it is missing.
static uint32_t place_of(const struct doctor_patient *patient, enum config_role role,
                         const char *key)
{
    struct scenario_flink_value value = scenario_flink_value(patient->config, role, key);
    const struct config_block *block = config_target(patient->config, role);
    return value.is_set ? value.setting->line : block != NULL ? block->line : patient->config->line;
}

static bool found(const struct doctor_patient *patient, struct doctor_finding *finding,
                  const char *key, const char *format, ...) __attribute__((format(printf, 4, 5)));

static bool found(const struct doctor_patient *patient, struct doctor_finding *finding,
                  const char *key, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(finding->sentence, sizeof(finding->sentence), format, arguments);
    va_end(arguments);
    finding->line = place_of(patient, scenario_flink_reader(patient->config, key), key);
    return true;
}

static void write_line_for(const struct doctor_patient *patient, enum config_role role,
                           struct doctor_finding *finding, const char *key, const char *value)
{
    const struct config *config = patient->config;
    struct doctor_line *line = &finding->lines[finding->n_lines++];
    line->key = key;
    (void)snprintf(line->value, sizeof(line->value), "%s", value);
    line->replaces = scenario_flink_value(config, role, key).setting;
    line->block = line->replaces != NULL ? &config->blocks[line->replaces->block]
                                         : config_target(config, role);
}

static void write_line(const struct doctor_patient *patient, struct doctor_finding *finding,
                       const char *key, const char *value)
{
    write_line_for(patient, scenario_flink_reader(patient->config, key), finding, key, value);
}

static void write_duration(const struct doctor_patient *patient, struct doctor_finding *finding,
                           const char *key, int64_t ns)
{
    char text[SCENARIO_UNITS_TEXT];
    scenario_units_duration_text(ns, text);
    write_line(patient, finding, key, text);
}

// A time as a person reads it: "50 s, default", or "10 s" for 10000.
static const char *shown(const struct scenario_flink_value *value, char text[80])
{
    char time[SCENARIO_UNITS_TEXT];
    scenario_units_duration_text(value->number, time);
    (void)snprintf(text, 80, "%s%s", time, value->is_set ? "" : ", default");
    return text;
}

// --- errors --------------------------------------------------------------------------------------

static bool check_storage_dir(const struct doctor_patient *patient, struct doctor_finding *finding)
{
    // A service of a platform's own has its own storage.
    bool needed = (patient->ha >= 0 && patient->ha != MODEL_HA_NONE) ||
                  value_of(patient, RECOVERY_ENABLED).number != 0;
    return needed && !value_of(patient, STORAGE_DIR).is_set &&
           found(patient, finding, HA_TYPE,
                 "%s is missing; it names a directory that all masters see", STORAGE_DIR);
}

static bool check_quorum(const struct doctor_patient *patient, struct doctor_finding *finding)
{
    const struct config *config = patient->config;
    // Words of a command add to the cluster's own file, where addresses usually stand.
    bool adds = config->n_blocks > 0 && config->blocks[0].wrapper == CONFIG_WRAPPER_DYNAMIC;
    if (adds || patient->ha != MODEL_HA_ZOOKEEPER || value_of(patient, QUORUM).is_set) {
        return false;
    }
    write_line(patient, finding, QUORUM, "YOUR-ZOOKEEPER:2181");
    return found(patient, finding, HA_TYPE, "%s is zookeeper, and %s is missing", HA_TYPE, QUORUM);
}

bool doctor_heartbeats_cross(const struct config *config, struct doctor_finding *finding)
{
    struct doctor_patient patient = {.config = config};
    struct scenario_flink_value interval = value_of(&patient, "heartbeat.interval");
    struct scenario_flink_value timeout = value_of(&patient, "heartbeat.timeout");
    char a[80];
    char b[80];
    return !interval.is_wrong && !timeout.is_wrong && interval.number > timeout.number &&
           found(&patient, finding, timeout.is_set ? "heartbeat.timeout" : "heartbeat.interval",
                 "heartbeat.timeout (%s) is shorter than heartbeat.interval (%s)",
                 shown(&timeout, b), shown(&interval, a));
}

// Where the cluster keeps its files already, or a name that has to be filled in.
static void write_storage_dir(const struct doctor_patient *patient, struct doctor_finding *finding)
{
    const struct config_setting *old =
        config_find(patient->config, CONFIG_MASTER, "execution.checkpointing.dir");
    old = old != NULL ? old : config_find(patient->config, CONFIG_MASTER, "state.checkpoints.dir");
    const char *authority = old != NULL ? strstr(old->value, "://") : NULL;
    size_t size = authority != NULL ? 3 + strcspn(authority + 3, "/") : 0;
    char value[48];
    bool fits = authority != NULL && (size_t)(authority - old->value) + size < 32;
    (void)snprintf(value, sizeof(value), "%.*s/flink-ha",
                   fits ? (int)(authority - old->value + (ptrdiff_t)size) : 0,
                   fits ? old->value : "");
    write_line(patient, finding, STORAGE_DIR,
               fits                          ? value
               : patient->config->kubernetes ? "s3://YOUR-BUCKET/flink-ha"
                                             : "hdfs:///flink-ha");
}

// An election needs its service's address, and a place for what it points to.
static void write_election(const struct doctor_patient *patient, struct doctor_finding *finding)
{
    bool kubernetes = patient->config->kubernetes;
    const char *address =
        kubernetes ? "kubernetes.cluster-id" : QUORUM;
    // Flink before 1.17 has the older name alone, and all later ones read it, too.
    write_line(patient, finding, patient->is_old ? "high-availability" : HA_TYPE,
               kubernetes ? "kubernetes" : "zookeeper");
    if (!value_of(patient, STORAGE_DIR).is_set) {
        write_storage_dir(patient, finding);
    }
    // The operator and the client name the cluster themselves.
    bool is_named = kubernetes && patient->config->n_blocks > 0 &&
                    patient->config->blocks[0].wrapper != CONFIG_WRAPPER_CONFIG_MAP;
    if (!is_named && config_find(patient->config, CONFIG_MASTER, address) == NULL) {
        write_line(patient, finding, address, kubernetes ? "YOUR-CLUSTER" : "YOUR-ZOOKEEPER:2181");
    }
}

static bool check_election(const struct doctor_patient *patient, struct doctor_finding *finding)
{
    if (patient->ha != MODEL_HA_NONE) {
        return false;
    }
    write_election(patient, finding);
    return found(patient, finding, HA_TYPE,
                 patient->config->mode == CONFIG_MODE_APPLICATION
                     ? "%s is NONE%s: a new master starts the application from zero"
                     : "%s is NONE%s: no new master knows the job",
                 HA_TYPE, value_of(patient, HA_TYPE).is_set ? "" : ", the default");
}

static bool check_yarn(const struct doctor_patient *patient, struct doctor_finding *finding)
{
    struct scenario_flink_value attempts = value_of(patient, "yarn.application-attempts");
    if (strcmp(attempts.text, "1") != 0 || patient->ha == MODEL_HA_NONE) {
        return false;
    }
    write_line(patient, finding, "yarn.application-attempts", "10");
    return found(patient, finding, "yarn.application-attempts",
                 "yarn.application-attempts is 1: YARN starts no second master");
}

static bool check_race(const struct doctor_patient *patient, struct doctor_finding *finding)
{
    struct scenario_flink_value heartbeat = value_of(patient, "heartbeat.timeout");
    int64_t lease = value_of(patient, LEASE "lease-duration").number;
    int64_t retry = value_of(patient, LEASE "retry-period").number;
    char text[80];
    if (!patient->recovers || patient->ha != MODEL_HA_KUBERNETES ||
        heartbeat.number <= lease - retry) {
        return false;
    }
    write_duration(patient, finding, LEASE "lease-duration",
                   heartbeat.number + retry + 20 * SECOND);
    return found(patient, finding, "heartbeat.timeout",
                 "heartbeat.timeout (%s) must be < lease-duration - retry-period",
                 shown(&heartbeat, text));
}

static bool check_registration(const struct doctor_patient *patient, struct doctor_finding *finding)
{
    struct scenario_flink_value timeout = value_of(patient, REGISTRATION "initial-timeout");
    char text[80];
    if (!patient->recovers || timeout.number >= 5 * SECOND) {
        return false;
    }
    write_line(patient, finding, REGISTRATION "initial-timeout", "10 s");
    if (value_of(patient, REGISTRATION "max-timeout").number < 10 * SECOND) {
        write_line(patient, finding, REGISTRATION "max-timeout", "30 s");
    }
    return found(patient, finding, REGISTRATION "initial-timeout",
                 "initial-timeout (%s) is too short for a busy JobManager", shown(&timeout, text));
}

static bool check_hang(const struct doctor_patient *patient, struct doctor_finding *finding)
{
    if (!patient->recovers || !patient->closes || value_of(patient, PARALLELISM).number == 0) {
        return false;
    }
    write_line(patient, finding, PARALLELISM, "false");
    // All stages would then run with one subtask, which is also what Flink's own files say.
    const struct config_setting *number =
        config_find(patient->config, CONFIG_MASTER, "parallelism.default");
    bool has_number = number != NULL && strcmp(number->value, "1") != 0;
    return found(patient, finding, PARALLELISM,
                 "parallelism is decided at run time, on an object store%s",
                 has_number ? "" : "; also set parallelism.default");
}

static bool check_timer(const struct doctor_patient *patient, struct doctor_finding *finding)
{
    struct scenario_flink_value timeout = value_of(patient, "taskmanager.registration.timeout");
    char text[80];
    if (!patient->recovers || timeout.number >= 3600 * SECOND) {
        return false;
    }
    write_line(patient, finding, "taskmanager.registration.timeout", "1 d");
    return found(patient, finding, "taskmanager.registration.timeout",
                 "workers delete the job's finished work when registration.timeout (%s) is over",
                 shown(&timeout, text));
}

static bool check_workers(const struct doctor_patient *patient, struct doctor_finding *finding)
{
    struct scenario_flink_value workers =
        scenario_flink_value(patient->config, CONFIG_WORKERS, RECOVERY_ENABLED);
    if (!patient->recovers || !config_has_role(patient->config, CONFIG_WORKERS) ||
        workers.number != 0) {
        return false;
    }
    write_line_for(patient, CONFIG_WORKERS, finding, RECOVERY_ENABLED, "true");
    (void)found(patient, finding, RECOVERY_ENABLED,
                "%s is true for the JobManager, but not for the TaskManagers", RECOVERY_ENABLED);
    finding->line = place_of(patient, CONFIG_WORKERS, RECOVERY_ENABLED);
    return true;
}

static bool check_scheduler(const struct doctor_patient *patient, struct doctor_finding *finding)
{
    struct scenario_flink_value scheduler = value_of(patient, "jobmanager.scheduler");
    if (!patient->recovers || !scheduler.is_set ||
        scenario_choice_index("Default|Ng", scheduler.text, true) < 0) {
        return false;
    }
    write_line(patient, finding, "jobmanager.scheduler", "AdaptiveBatch");
    return found(patient, finding, "jobmanager.scheduler",
                 "jobmanager.scheduler is %.20s, which records nothing", scheduler.text);
}

static bool check_shuffle(const struct doctor_patient *patient, struct doctor_finding *finding)
{
    struct scenario_flink_value mode = value_of(patient, "execution.batch-shuffle-mode");
    bool pipelined = scenario_choice_index("ALL_EXCHANGES_PIPELINED", mode.text, true) == 0;
    bool hybrid = strstr(mode.text, "HYBRID") != NULL && patient->version >= FLINK_2_0;
    if (!patient->recovers || !(pipelined || hybrid)) {
        return false;
    }
    write_line(patient, finding, "execution.batch-shuffle-mode", "ALL_EXCHANGES_BLOCKING");
    return found(patient, finding, "execution.batch-shuffle-mode",
                 "execution.batch-shuffle-mode is %.40s, whose outputs cannot be kept", mode.text);
}

static bool check_file(const struct doctor_patient *patient, struct doctor_finding *finding)
{
    for (uint32_t i = 0; i < patient->config->n_blocks; i++) {
        const struct config_block *block = &patient->config->blocks[i];
        if (patient->version >= FLINK_2_0 && strstr(block->path, "flink-conf.yaml") != NULL) {
            (void)found(patient, finding, HA_TYPE,
                        "Flink %s reads config.yaml alone; rename it, and see that it is YAML",
                        scenario_flink_version_text(patient->version));
            finding->line = block->line;
            return true;
        }
    }
    return false;
}

// --- warnings ------------------------------------------------------------------------------------

static bool check_recovery(const struct doctor_patient *patient, struct doctor_finding *finding)
{
    if (patient->streams || patient->ha == MODEL_HA_NONE ||
        (value_of(patient, RECOVERY_ENABLED).number != 0 && !patient->is_old)) {
        return false;
    }
    if (patient->is_old) {
        return found(patient, finding, RECOVERY_ENABLED,
                     "Flink %.10s recovers no batch job; 1.20 is the first that does",
                     patient->config->version);
    }
    write_line(patient, finding, RECOVERY_ENABLED, "true");
    return found(patient, finding, RECOVERY_ENABLED, "%s is false%s", RECOVERY_ENABLED,
                 value_of(patient, RECOVERY_ENABLED).is_set ? "" : ", the default");
}

static bool check_restart(const struct doctor_patient *patient, struct doctor_finding *finding)
{
    struct scenario_flink_value type = value_of(patient, "restart-strategy.type");
    bool none = scenario_choice_index("none|off|disable", type.text, true) >= 0;
    return none && !patient->streams &&
           found(patient, finding, "restart-strategy.type",
                 "restart-strategy.type is none%s; which one fits depends on your sinks",
                 type.is_set ? "" : " (default)");
}

static bool check_wait(const struct doctor_patient *patient, struct doctor_finding *finding)
{
    struct scenario_flink_value wait = value_of(patient, WAIT);
    char text[80];
    struct scenario_flink_value heartbeat = value_of(patient, "heartbeat.timeout");
    bool late = patient->ha == MODEL_HA_KUBERNETES &&
                heartbeat.number > value_of(patient, LEASE "lease-duration").number + wait.number;
    // The default is long enough once K8S-RACE is mended.
    if (!patient->recovers || !(wait.number < 5 * SECOND || (wait.is_set && late))) {
        return false;
    }
    write_line(patient, finding, WAIT, late ? "1 min" : "30 s");
    return found(patient, finding, WAIT,
                 "the new JobManager waits %s for workers that may need longer to come back",
                 shown(&wait, text));
}

static bool check_local(const struct doctor_patient *patient, struct doctor_finding *finding)
{
    return patient->local && patient->ha != MODEL_HA_NONE &&
           found(patient, finding, STORAGE_DIR,
                 "%s is a local path; unless it is mounted everywhere, only one host sees it",
                 STORAGE_DIR);
}

// --- what no configuration says ------------------------------------------------------------------

static bool check_pause(const struct doctor_patient *patient, struct doctor_finding *finding)
{
    struct scenario_flink_value timeout = value_of(patient, "heartbeat.timeout");
    char text[80];
    return timeout.is_set && !timeout.is_wrong && timeout.number < 20 * SECOND &&
           found(patient, finding, "heartbeat.timeout",
                 "a process that pauses longer than %s is taken for dead: see your GC logs",
                 shown(&timeout, text));
}

static bool check_execute(const struct doctor_patient *patient, struct doctor_finding *finding)
{
    return patient->config->mode == CONFIG_MODE_APPLICATION && patient->ha != MODEL_HA_NONE &&
           patient->version < FLINK_2_3 &&
           found(patient, finding, HA_TYPE,
                 "with high availability an application may call execute() once only");
}

#define SEEN_CLUSTER "real Flink 1.20.5"

const struct doctor_entry doctor_entries[] = {
    {{"STORAGE-DIR", DOCTOR_ERROR, "no job starts",
      "High availability and job recovery both keep their files below "
      "high-availability.storageDir. Without it, each job fails at its start.",
      "seen on real Flink 1.20.1", "", "", false},
     check_storage_dir},
    {{"ZK-QUORUM", DOCTOR_ERROR, "no JobManager starts",
      "ZooKeeper's addresses have no default. Without them, the JobManager ends at its start.",
      "seen on real Flink 1.20.5", "", "", false},
     check_quorum},
    {{"BAD-VALUE", DOCTOR_ERROR, "Flink refuses a value",
      "The process does not start, or the job fails at its submission.",
      "seen with classes of Flink 1.20.1",
      "", "", false},
     NULL},
    {{"NO-HA", DOCTOR_ERROR, "the job dies with its JobManager",
      "Without an election no JobManager takes over. A session's jobs are gone; an application "
      "starts again from zero.",
      "Flink's documentation; simulated",
      "the election's service, and storage that all JobManagers see",
      "jobs of minutes, which are cheaper to start again", false},
     check_election},
    {{"YARN-ONCE", DOCTOR_ERROR, "YARN ends the application at the first crash",
      "yarn.application-attempts counts the first start, too.", "Flink's documentation",
      "a JobManager that dies at every start is started up to ten times", "", false},
     check_yarn},
    {{"K8S-RACE", DOCTOR_ERROR, "a killed JobManager can cost the whole job",
      "With Kubernetes high availability the workers can meet the new JobManager before they have "
      "noticed that the old one is gone. They then delete all finished work, and the job fails on "
      "the first output that is missing.",
      "real Flink 1.20.1, mock API server, jar of 40 MB: all finished work lost in 9 of 9 crashes, "
      "with the line in 0 of 3",
      "a minute more per crash",
      "where that minute matters (heartbeat.timeout: 10 s, heartbeat.interval: 2 s, if no process "
      "pauses for 10 s)",
      true},
     check_race},
    {{"REG-TWICE", DOCTOR_ERROR, "workers may delete data still needed",
      "A registration that is not answered in time is sent again, so the new JobManager asks the "
      "worker twice, takes the second answer for a late one and has everything in it deleted.",
      SEEN_CLUSTER ": 7 of 28 crashes, with the line 0 of 7",
      "10 s more where a registration is lost", "", true},
     check_registration},
    {{"STORE-HANG", DOCTOR_ERROR, "after a crash the job can hang for ever",
      "Object stores show a file once it is closed, and Flink closes one when a stage ends. What "
      "was decided since is lost, and the new JobManager never decides the next stage's "
      "parallelism: the job is RUNNING with nothing to run.",
      "real Flink 1.20.5 on a store of this kind: 1 of 1; with a given parallelism 0 of 1",
      "every stage runs with parallelism.default: set that, too",
      "jobs whose stages all have a parallelism of their own are safe as they are", true},
     check_hang},
    {{"WORKER-TIMER", DOCTOR_ERROR, "minutes after a crash the job can fail",
      "A new JobManager that needs no finished work of the old one asks the workers for none: "
      "early in a job, in its first stage on an object store, or while Kafka is read. Then the "
      "timer that each worker has started at the crash runs on, and deletes all finished work when "
      "it ends.",
      "real Flink 1.20.1: 7 of 7 crashes, with the line 0 of 1",
      "unneeded work stays on disk for a day",
      "nearly full disks", true},
     check_timer},
    {{"WORKERS-OFF", DOCTOR_ERROR, "all finished work is lost with the JobManager",
      "The TaskManagers keep finished work for a new JobManager only if their own configuration "
      "says so, too.",
      "read in Flink's source; simulated", "", "", false},
     check_workers},
    {{"SCHEDULER", DOCTOR_ERROR, "nothing is recorded, so nothing is recovered",
      "Flink recovers batch jobs with the scheduler AdaptiveBatch alone, its default. An explicit "
      "Default records nothing and says nothing.",
      "seen on real Flink 1.20.1", "", "", false},
     check_scheduler},
    {{"SHUFFLE", DOCTOR_ERROR, "nothing can be recovered",
      "A new JobManager goes on from finished outputs. Pipelined exchanges leave none, and from "
      "Flink 2.0 on hybrid ones do not count unless they lie on an external tier alone.",
      "read in Flink's source", "stages no longer run side by side", "", false},
     check_shuffle},
    {{"OLD-FILE", DOCTOR_ERROR, "Flink reads none of this",
      "Flink 2.0 dropped flink-conf.yaml and reads config.yaml, which is YAML.",
      "Flink's documentation", "", "", false},
     check_file},
    {{"RECOVERY-OFF", DOCTOR_WARNING, "a crash costs all finished work",
      "Job recovery is off unless it is switched on, so that a new JobManager starts a batch job "
      "from zero.",
      "seen on real Flink 1.20.5", "a small file for each stage",
      "streaming jobs, which have checkpoints", false},
     check_recovery},
    {{"NO-RESTART", DOCTOR_WARNING, "one lost partition fails the job",
      "Batch jobs have no restart strategy by default: the first task that fails ends the job, be "
      "it for a dead worker. exponential-delay suits jobs whose sinks can write a result twice.",
      SEEN_CLUSTER ": 1 of 1", "", "sinks that would show results twice", false},
     check_restart},
    {{"WAIT-SHORT", DOCTOR_WARNING, "workers come too late with their finished work",
      "A new JobManager waits this long for its former workers. What comes later is deleted and "
      "made again.",
      SEEN_CLUSTER ": with 5 s, 6 of 8 finished subtasks ran again; with 60 s none",
      "a worker that is gone for good delays the job by as much", "", false},
     check_wait},
    {{"LOCAL-DISK", DOCTOR_WARNING, "the next JobManager may find nothing",
      "A path without a scheme, or file:, is a directory of the host. Another host has another "
      "one.",
      "Flink's documentation; simulated", "", "a volume that is mounted on all hosts", false},
     check_local},
    {{"UNKNOWN-KEY", DOCTOR_WARNING, "Flink ignores a key",
      "Flink reads the keys that it knows and says nothing of others.", "read in Flink's source",
      "", "", false},
     NULL},
    {{"GC-PAUSE", DOCTOR_NOTE, "a pause can kill a worker",
      "A heartbeat that is not answered in time means death, whatever the cause: a collection, a "
      "frozen host, a full network.",
      "Flink's documentation", "", "", false},
     check_pause},
    {{"ONE-EXECUTE", DOCTOR_NOTE, "a program with several execute() fails",
      "In application mode with high availability Flink before 2.3 runs programs with a single "
      "job.",
      "Flink's documentation", "", "", false},
     check_execute},
};

const uint32_t doctor_entries_count = sizeof(doctor_entries) / sizeof(doctor_entries[0]);
