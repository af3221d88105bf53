// SPDX-License-Identifier: GPL-3.0-or-later
//
// Hazards that keep another JobManager from taking over.
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "hazards/check.h"
#include "loader/storage_profiles.h"
#include "util/names.h"

#define YARN_CAP "yarn.resourcemanager.am.max-attempts"
#define YARN_ATTEMPTS_ADVISED 10

// A file that does not show its platform follows the scenario's preset. If that is only assumed,
// the addresses of a ZooKeeper say more.
static bool runs_on_kubernetes(const struct hazard_context *context)
{
    const struct scenario *scenario = context->scenario;

    if (hazard_file(context) != NULL &&
        (scenario == NULL || config_platform(context->config) != CONFIG_PLATFORM_UNKNOWN ||
         (scenario->is_preset_assumed &&
          scenario_flink_value(context->config, CONFIG_MASTER, KEY_QUORUM).is_set))) {
        return config_is_for_kubernetes(context->config);
    }
    return util_starts_with(scenario->preset, "kubernetes");
}

// Before 1.16, Flink knows the services for Kubernetes only by the name of their factory.
static const char *ha_type_name(const struct hazard_check *check, bool kubernetes)
{
    if (kubernetes && hazard_version(check) > 0 && hazard_version(check) < 116) {
        return "org.apache.flink.kubernetes.highavailability.KubernetesHaServicesFactory";
    }
    return kubernetes ? "kubernetes" : "zookeeper";
}

// Whether a value can be repeated in a fix: it holds no credentials and needs no quotes.
static bool is_printable(const char *value, size_t size)
{
    static const char plain[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-:/,";
    return size < HAZARD_VALUE_SIZE - sizeof("/flink-ha") && strspn(value, plain) >= size;
}

// Gives the TaskManagers the JobManager's value of an option, or both of them `fallback`.
static void share(struct hazard_check *check, const char *key, const char *fallback)
{
    struct scenario_flink_value value = hazard_value_for(check, CONFIG_MASTER, key);
    if (!value.is_set && fallback != NULL) {
        hazard_set(check, HAZARD_CLUSTER, key, fallback);
    } else if (value.is_set && config_has_role(check->context->config, CONFIG_WORKERS) &&
               !hazard_value_for(check, CONFIG_WORKERS, key).is_set) {
        hazard_set(check, HAZARD_TASKMANAGER, key,
                   is_printable(value.text, strlen(value.text)) ? value.text
                                                                : "YOUR-JOBMANAGER-VALUE");
    }
}

static bool storage_dir_applies(struct hazard_check *check)
{
    if (hazard_file(check->context) == NULL || hazard_value(check, KEY_STORAGE_DIR).is_set ||
        scenario_flink_ha_is_managed(hazard_value(check, KEY_HA_TYPE).text)) {
        return false;
    }
    hazard_describe(check, KEY_HA_TYPE, KEY_STORAGE_DIR " is missing.");
    // A custom service may have its own storage.
    return hazard_ha(check) > MODEL_HA_NONE || hazard_value(check, KEY_RECOVERY).number != 0;
}

// Whether a directory can be on the storage that the scenario names.
static bool suits_scenario(const struct hazard_context *context, const char *uri)
{
    const struct scenario_storage_scheme *scheme = scenario_storage_scheme_of(uri);

    return scheme != NULL && (!hazard_names_storage(context->scenario) ||
                              !scenario_storage_contradicts(context->scenario->config.storage.kind,
                                                            scheme));
}

// The scheme of the storage that the scenario names, or NULL if any would do.
static const char *named_scheme(const struct hazard_context *context)
{
    return hazard_names_storage(context->scenario)
               ? scenario_storage_profile(context->scenario->config.storage.kind)->scheme
               : NULL;
}

// A placeholder on the kind of storage that the scenario or the file shows, or else that the
// platform usually has. The kind decides which other fixes are needed.
static void storage_placeholder(const struct hazard_context *context, char text[HAZARD_VALUE_SIZE])
{
    const char *named = named_scheme(context);
    const char *uri = named != NULL ? named : runs_on_kubernetes(context) ? "s3:" : "hdfs:";
    for (uint32_t i = 0; i < context->config->n_settings; i++) {
        const struct config_setting *setting = &context->config->settings[i];
        const struct scenario_storage_scheme *scheme = scenario_storage_scheme_of(setting->value);
        if (scheme != NULL && scheme->kind != MODEL_STORAGE_POSIX &&
            strstr(setting->value, "://") != NULL && suits_scenario(context, setting->value)) {
            uri = setting->value;
            break;
        }
        if (named == NULL &&
            (util_starts_with(setting->key, "s3.") || util_starts_with(setting->key, "fs.s3a."))) {
            uri = "s3:";
        }
    }
    const bool is_hdfs = util_starts_with(uri, "hdfs:") || util_starts_with(uri, "viewfs:");
    const char *root = is_hdfs                          ? "YOUR-NAMENODE"
                       : util_starts_with(uri, "file:") ? "/YOUR-SHARED-FOLDER"
                                                        : "YOUR-BUCKET";
    (void)snprintf(text, HAZARD_VALUE_SIZE, "%.*s://%s/flink-ha", (int)strcspn(uri, ":"), uri,
                   root);
}

// Prefers the file system that holds the cluster's checkpoints.
static void storage_dir_fix(struct hazard_check *check)
{
    const char *checkpoints = hazard_value(check, "execution.checkpointing.dir").text;
    if (checkpoints[0] == '\0') {
        checkpoints = hazard_value(check, "state.checkpoints.dir").text;
    }
    const struct scenario_storage_scheme *scheme = scenario_storage_scheme_of(checkpoints);
    const char *host = strstr(checkpoints, "://");
    size_t root = host != NULL ? (size_t)(host + 3 - checkpoints) + strcspn(host + 3, "/") : 0;
    char directory[HAZARD_VALUE_SIZE];
    if (root == 0 || scheme == NULL || scheme->kind == MODEL_STORAGE_POSIX ||
        !is_printable(checkpoints, root) || !suits_scenario(check->context, checkpoints)) {
        storage_placeholder(check->context, directory);
    } else {
        (void)snprintf(directory, sizeof(directory), "%.*s/flink-ha", (int)root, checkpoints);
    }
    share(check, KEY_STORAGE_DIR, directory);
}

static const struct hazard storage_dir = {
    .name = "STORAGE-DIR",
    .impact = HAZARD_MISCONFIGURATION,
    .basis = HAZARD_WAS_RUN,
    .severity = HAZARD_ERROR,
    .title = "no job can start",
    .benefit = "Gives high availability its storage, so that jobs can start.",
    .description =
        "High availability and job recovery store their files in high-availability.storageDir. "
        "Without this option, every job fails at submission.",
    .evidence = "Observed on Flink 1.20.1.",
    .remedy = "Set high-availability.storageDir to a directory that all JobManagers can access.",
    .side_effects =
        "Every job's graph and jars are copied there at submission, and deleted when it ends. The "
        "file system's plugin must be installed, or the JobManager does not start.",
    .is_missing_option = true,
    .prevents_start = true,
    .applies = storage_dir_applies,
    .fix = storage_dir_fix,
};

static bool quorum_applies(struct hazard_check *check)
{
    const struct config *file = hazard_file(check->context);
    if (file == NULL || (file->n_blocks > 0 && file->blocks[0].wrapper == CONFIG_WRAPPER_DYNAMIC)) {
        return false;
    }
    hazard_describe(check, KEY_HA_TYPE,
                    KEY_HA_TYPE " is zookeeper, but " KEY_QUORUM " is missing.");
    return hazard_ha(check) == MODEL_HA_ZOOKEEPER && !hazard_value(check, KEY_QUORUM).is_set;
}

static void quorum_fix(struct hazard_check *check)
{
    share(check, KEY_QUORUM, "YOUR-ZOOKEEPER:2181");
    // With one quorum and one ID, the clusters of a file would become one.
    const struct config *file = hazard_file(check->context);
    if (file != NULL && file->whole != NULL) {
        share(check, KEY_HA_CLUSTER_ID,
              is_printable(file->name, strlen(file->name)) ? file->name : "YOUR-CLUSTER-ID");
    }
}

static const struct hazard quorum = {
    .name = "ZK-QUORUM",
    .impact = HAZARD_MISCONFIGURATION,
    .basis = HAZARD_WAS_RUN,
    .severity = HAZARD_ERROR,
    .title = "the JobManager cannot start",
    .benefit = "Lets the JobManager find ZooKeeper, so that it can start.",
    .description =
        "ZooKeeper's addresses have no default, and the JobManager exits without them. The rule "
        "skips -D arguments, because the cluster's own file may have the addresses.",
    .evidence = "Observed on Flink 1.20.5.",
    .remedy = "Set high-availability.zookeeper.quorum to a list such as host1:2181,host2:2181.",
    .side_effects = "Every process connects to ZooKeeper. Clusters that share it need different "
                    "values of high-availability.cluster-id.",
    .is_missing_option = true,
    .prevents_start = true,
    .applies = quorum_applies,
    .fix = quorum_fix,
};

// Whether the file starts containers itself. The operator and Flink's client name the cluster.
static bool defines_containers(const struct config *config)
{
    for (uint32_t i = 0; i < config->n_blocks; i++) {
        if (config->blocks[i].role == CONFIG_MASTER &&
            config->blocks[i].wrapper != CONFIG_WRAPPER_VALUES) {
            return true;
        }
    }
    return false;
}

static bool cluster_id_applies(struct hazard_check *check)
{
    hazard_describe(check, KEY_HA_TYPE,
                    KEY_HA_TYPE " is kubernetes, but " KEY_CLUSTER_ID " is missing.");
    return defines_containers(check->context->config) && hazard_ha(check) == MODEL_HA_KUBERNETES &&
           !hazard_value(check, KEY_CLUSTER_ID).is_set;
}

static void cluster_id_fix(struct hazard_check *check)
{
    share(check, KEY_CLUSTER_ID, "YOUR-CLUSTER");
}

static const struct hazard cluster_id = {
    .name = "CLUSTER-ID",
    .impact = HAZARD_MISCONFIGURATION,
    .basis = HAZARD_WAS_READ,
    .severity = HAZARD_WARNING,
    .title = "the JobManager cannot start",
    .benefit = "Names the cluster, so that the JobManager can start.",
    .description = "Kubernetes high availability needs kubernetes.cluster-id. The Kubernetes "
                   "operator sets it, but containers that you define yourself do not have it.",
    .evidence = "Read in Flink's source.",
    .remedy = "Set kubernetes.cluster-id to a name that is unique in the namespace.",
    .side_effects = "Flink keeps ConfigMaps under that name. A cluster that was deleted with a "
                    "running job leaves them, and the next cluster with the name resumes that job.",
    .applies = cluster_id_applies,
    .fix = cluster_id_fix,
};

// Without high availability, YARN makes only one attempt by default.
static bool restarts_application(struct hazard_check *check)
{
    const struct config *config = check->context->config;
    struct scenario_flink_value attempts = hazard_value(check, KEY_YARN_ATTEMPTS);
    return config->mode == CONFIG_MODE_APPLICATION &&
           config->restart.kind != CONFIG_RESTART_NEVER &&
           (!config_is_for_yarn(config) || (attempts.is_set && strcmp(attempts.text, "1") != 0));
}

static bool no_ha_applies(struct hazard_check *check)
{
    const struct config *config = check->context->config;
    struct hazard_check reading = *check; // a template elsewhere does not make this rule unknown
    bool is_script = config->n_blocks > 0 && config->n_overlays == 0 &&
                     config->blocks[0].position != NULL && config->blocks[0].role == CONFIG_ALL;
    hazard_describe(check, KEY_HA_TYPE, KEY_HA_TYPE " is NONE, so %s.%s",
                    restarts_application(&reading)
                        ? "a new JobManager restarts the application from the beginning"
                        : "no JobManager takes over the job",
                    is_script ? " If the client's config.yaml sets it, pass that file as --config "
                                "and this one as --overlay."
                              : "");
    return hazard_ha(check) == MODEL_HA_NONE;
}

static void no_ha_fix(struct hazard_check *check)
{
    const struct config *file = hazard_file(check->context);
    bool kubernetes = runs_on_kubernetes(check->context);
    hazard_set(check, HAZARD_CLUSTER, KEY_HA_TYPE, ha_type_name(check, kubernetes));
    hazard_cost(&check->finding->fix, "Needs shared storage with its file system plugin, and %s.",
                kubernetes ? "a service account that may create, edit and delete ConfigMaps"
                           : "a ZooKeeper ensemble");
    if (file == NULL) {
        return;
    }
    storage_dir_fix(check);
    if (!kubernetes) {
        quorum_fix(check);
    } else if (defines_containers(file) ||
               (file->n_blocks > 0 && file->blocks[0].wrapper == CONFIG_WRAPPER_CONFIG_MAP)) {
        cluster_id_fix(check);
    }
}

static const struct hazard no_ha = {
    .name = "NO-HA",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_READ,
    .severity = HAZARD_ERROR,
    .title = "a JobManager crash ends or restarts the job",
    .benefit = "Lets a new JobManager take over the job after a crash.",
    .description =
        "High availability is disabled by default. The jobs of a session cluster are then lost "
        "with their JobManager. An application restarts from the beginning if the platform "
        "restarts its JobManager, which YARN by default does not.",
    .evidence = "Flink's documentation; simulated.",
    .remedy = "Set high-availability.type and high-availability.storageDir on the JobManager and "
              "the TaskManagers, together with ZooKeeper's addresses or the Kubernetes cluster ID.",
    .cost = "Needs shared storage, and ZooKeeper or permissions on Kubernetes ConfigMaps.",
    .caveat = "A job that takes a few minutes may be cheaper to resubmit.",
    .side_effects =
        "An application's job ID then derives from its cluster ID (JOB-ID), and before Flink 2.3 "
        "or in a SQL script it may submit only one job (ONE-EXECUTE). "
        "If a run is stopped without cancelling its job, "
        "the next run with the same cluster ID resumes that job. The JobManager does not start "
        "without access to the storage and to ZooKeeper or the ConfigMaps. The Kubernetes "
        "operator leaves a folder of job results in the storage for each run.",
    .preconditions = {"JOB-ID", "ONE-EXECUTE"},
    .example = "scenarios/recovery-off.yaml --set high-availability.type=NONE --set ha=none",
    .example_result = "FAILED after",
    .is_missing_option = true,
    .applies = no_ha_applies,
    .fix = no_ha_fix,
};

static bool workers_have_same_type(struct hazard_check *check)
{
    return scenario_flink_ha_type(hazard_value_for(check, CONFIG_WORKERS, KEY_HA_TYPE).text) ==
           scenario_flink_ha_type(hazard_value_for(check, CONFIG_MASTER, KEY_HA_TYPE).text);
}

static void workers_ha_fix(struct hazard_check *check)
{
    bool kubernetes = hazard_ha(check) == MODEL_HA_KUBERNETES;
    if (!workers_have_same_type(check)) {
        hazard_set(check, HAZARD_TASKMANAGER, KEY_HA_TYPE, ha_type_name(check, kubernetes));
    }
    share(check, KEY_STORAGE_DIR, NULL);
    share(check, kubernetes ? KEY_CLUSTER_ID : KEY_QUORUM, NULL);
    share(check, KEY_HA_CLUSTER_ID, NULL);
    share(check, kubernetes ? "kubernetes.namespace" : "high-availability.zookeeper.path.root",
          NULL);
}

static bool workers_ha_applies(struct hazard_check *check)
{
    if (!config_has_role(check->context->config, CONFIG_WORKERS) ||
        hazard_ha(check) <= MODEL_HA_NONE) {
        return false;
    }
    workers_ha_fix(check);
    if (check->finding->fix.n_options == 0) {
        return false;
    }
    const char *key = check->finding->fix.options[0].key;
    hazard_describe(check, key, "The TaskManagers do not have the JobManager's value of %s.", key);
    hazard_locate(check, CONFIG_WORKERS, key);
    return true;
}

static const struct hazard workers_ha = {
    .name = "WORKERS-HA",
    .impact = HAZARD_MISCONFIGURATION,
    .basis = HAZARD_WAS_READ,
    .severity = HAZARD_ERROR,
    .title = "the TaskManagers cannot find the JobManager",
    .benefit = "Lets the TaskManagers find the JobManager.",
    .description = "TaskManagers get the leader's address and fencing token from the "
                   "high-availability service. They cannot register unless they have the same "
                   "high-availability options as the JobManager.",
    .evidence = "Read in Flink's source.",
    .remedy = "Copy the JobManager's high-availability options to the TaskManagers.",
    .side_effects =
        "The TaskManagers need access to ZooKeeper or the ConfigMaps, and to the storage.",
    .applies = workers_ha_applies,
    .fix = workers_ha_fix,
};

struct hazard_yarn_limit hazard_yarn_limit(struct hazard_check *check)
{
    const struct scenario *scenario = check->context->scenario;
    struct scenario_flink_value attempts = hazard_value(check, KEY_YARN_ATTEMPTS);
    struct scenario_flink_value interval = hazard_value(check, KEY_YARN_INTERVAL);
    return (struct hazard_yarn_limit){
        .requested = attempts.is_set ? attempts.number : SCENARIO_YARN_ATTEMPTS,
        .cap = scenario != NULL ? scenario->config.master.attempts_max : SCENARIO_YARN_ATTEMPTS,
        .interval_ns = !interval.is_set      ? SCENARIO_YARN_INTERVAL_NS
                       : interval.number > 0 ? interval.number
                                             : INT64_MAX};
}

static bool yarn_once_applies(struct hazard_check *check)
{
    if (!hazard_value(check, KEY_YARN_ATTEMPTS).is_set || hazard_ha(check) == MODEL_HA_NONE) {
        return false;
    }
    struct hazard_yarn_limit limit = hazard_yarn_limit(check);
    if (limit.requested == 1) {
        hazard_describe(check, KEY_YARN_ATTEMPTS,
                        KEY_YARN_ATTEMPTS " is 1, so YARN does not start a second JobManager.");
        return true;
    }
    check->finding->severity = HAZARD_WARNING;
    hazard_describe(check, KEY_YARN_ATTEMPTS,
                    "YARN reduces the %" PRId64 " attempts to the cluster's cap, which Recoup "
                    "assumes to be %" PRId64 ". So many JobManager failures %s%s end the job.",
                    limit.requested, limit.cap,
                    limit.interval_ns == INT64_MAX ? "at any time" : "within ",
                    limit.interval_ns == INT64_MAX ? "" : hazard_duration(limit.interval_ns).text);
    // Only a JobManager that fails at its start fails twice within a minute.
    return limit.requested > limit.cap && (limit.interval_ns > NS_PER_MIN || limit.cap == 1);
}

// A value above the cap changes nothing by itself, so it is only offered to a job below the cap.
static void yarn_once_fix(struct hazard_check *check)
{
    struct hazard_yarn_limit limit = hazard_yarn_limit(check);
    char text[24];
    if (limit.requested >= limit.cap) {
        check->finding->remedy =
            "Have YARN's administrator raise " YARN_CAP " in yarn-site.xml, and state it as "
            "master.max-attempts in the scenario. " KEY_YARN_ATTEMPTS
            " must be as high. Or shorten " KEY_YARN_INTERVAL
            ", so that YARN forgets a failure sooner.";
    } else if (limit.requested < YARN_ATTEMPTS_ADVISED) {
        (void)snprintf(text, sizeof(text), "%d", YARN_ATTEMPTS_ADVISED);
        hazard_set(check, HAZARD_JOBMANAGER, KEY_YARN_ATTEMPTS, text);
    }
    if (check->finding->fix.n_options > 0 && limit.cap < YARN_ATTEMPTS_ADVISED) {
        hazard_cost(&check->finding->fix,
                    "YARN grants only %" PRId64 " attempts until its administrator raises " YARN_CAP
                    " in yarn-site.xml.",
                    limit.cap);
    }
}

static const struct hazard yarn_once = {
    .name = "YARN-ONCE",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_RUN,
    .severity = HAZARD_ERROR,
    .title = "YARN starts no further JobManager, so a crash ends the job",
    .benefit = "Lets YARN start a new JobManager after a crash.",
    .description = KEY_YARN_ATTEMPTS
    " includes the first start, so a value of 1 permits no restart. YARN "
    "silently caps a larger value, by default at 2. It counts crashes and graceful shutdowns "
    "within the validity interval (default 10 s), but no preemption or node loss. The rule is "
    "a warning if the value is capped and that interval exceeds 1 min.",
    .evidence = "Flink 1.20.5 on Hadoop 3.4.1, one run each: with one attempt, SIGTERM and a "
                "preemption ended the application. So did the second crash with 10 attempts and "
                "an interval of -1.",
    .remedy = "Increase " KEY_YARN_ATTEMPTS ". For more than 2, YARN's administrator must also "
              "raise " YARN_CAP " in yarn-site.xml, or "
              "yarn.resourcemanager.am.global.max-attempts if that is set.",
    .last_resort = "The JobManager failed more often than " KEY_YARN_ATTEMPTS
                   " allows. Raise it further, or find out why the JobManager fails.",
    .cost = "A JobManager that always crashes is started up to 10 times.",
    .side_effects = "None. A JobManager that is started again also runs main() again, with "
                    "anything that it does before the job.",
    .example =
        "scenarios/recovery-off.yaml --set preset=yarn-zookeeper --set yarn.application-attempts=1",
    .example_result = "FAILED after",
    .applies = yarn_once_applies,
    .fix = yarn_once_fix,
};

bool hazard_needs_latch_node(struct hazard_check *check)
{
    const struct scenario *scenario = check->context->scenario;
    unsigned version = hazard_version(check);
    if (scenario != NULL) {
        return scenario->config.ha.needs_latch_node;
    }
    return !config_is_for_yarn(check->context->config) &&
           (version == 0 || (version >= 120 && version < 203));
}

static bool leader_latch_applies(struct hazard_check *check)
{
    const struct hazard_context *context = check->context;
    bool has_standby = context->scenario != NULL ? context->scenario->config.master.standby
                                                 : context->config->masters > 1;
    hazard_describe(check, KEY_HA_TYPE,
                    "Before Flink 2.3, a JobManager without a standby may never lead again after "
                    "a pause or network fault that outlasts its ZooKeeper session.");
    return !has_standby && hazard_ha(check) == MODEL_HA_ZOOKEEPER && hazard_needs_latch_node(check);
}

static const struct hazard leader_latch = {
    .name = "LEADER-LATCH",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_PARTLY_RUN,
    .ticket = "CURATOR-724",
    .topics = "CURATOR-724",
    .failure = SCENARIO_FAILURE_PAUSED,
    .severity = HAZARD_NOTE,
    .title = "a JobManager whose ZooKeeper session expired never leads again",
    .description =
        "When the session of the only JobManager expires, its latch node in ZooKeeper is empty. "
        "The server removes such nodes once a minute. If that happens before the JobManager "
        "reconnects, it never contends again: the process lives, and the job stays SUSPENDED. A "
        "shorter session makes this likelier. Flink 2.3 is not affected, and on YARN the process "
        "exits and is replaced.",
    .evidence = "Flink 1.20.5: the job hung after 4 of 4 pauses of 110 s, and after 2 of 6 pauses "
                "of 30 s with a session of 15 s. Flink 2.2.0: after the one pause of 110 s. It "
                "hung in 0 of 4 runs on 2.3.0, 0 of 2 with a standby, and 0 of 1 on YARN. A "
                "restarted JobManager recovered all finished subtasks in 2 of 2. Network faults "
                "were not run.",
    .remedy =
        "Restart the JobManager; its successor recovers the job. To prevent the hang, upgrade "
        "to Flink 2.3 or run a standby JobManager.",
    .caveat = "With a standby, the old JobManager can resume and discard the finished work "
              "(MASTER-WAKES).",
    .applies = leader_latch_applies,
};

// The restart policy of the file, if the simulation follows it.
static bool describe_restart_policy(struct hazard_check *check)
{
    const struct config *config = check->context->config;
    const struct scenario *scenario = check->context->scenario;
    const struct config_restart *restart = &config->restart;
    bool is_never = restart->kind == CONFIG_RESTART_NEVER;
    if (restart->kind < CONFIG_RESTART_SAME_NODE ||
        (scenario == NULL ? config->masters > 1
                          : scenario->config.master.standby ||
                                scenario->config.master.restart_never != is_never ||
                                !scenario->config.master.replace_never)) {
        return false;
    }
    hazard_describe(check, KEY_HA_TYPE, "%s, so nothing starts another JobManager%s.",
                    restart->reason, is_never ? "" : " after a node loss");
    check->finding->path = restart->file != NULL ? restart->file : check->context->config_path;
    check->finding->line = restart->line;
    check->finding->remedy = restart->remedy;
    check->finding->severity = is_never ? HAZARD_ERROR : HAZARD_WARNING;
    return true;
}

static bool doubts_restart_policy(struct hazard_check *check)
{
    const struct config *config = check->context->config;
    const struct scenario *scenario = check->context->scenario;
    const struct config_restart *restart = &config->restart;
    if (restart->doubt == NULL || hazard_states(scenario, "master.restart") ||
        (scenario != NULL ? scenario->config.master.standby : config->masters > 1)) {
        return false;
    }
    hazard_describe(check, KEY_HA_TYPE, "%s, so the JobManager may not be restarted.",
                    restart->doubt);
    check->finding->path = restart->file != NULL ? restart->file : check->context->config_path;
    check->finding->line = restart->line;
    check->finding->remedy = "Pass the rendered file, such as the output of `docker compose "
                             "config`. A scenario can also state master.restart.";
    check->finding->run_doubt = "the JobManager's restart policy is unknown; pass the rendered "
                                "file, or add a key such as `master.restart: 5 s`";
    return true;
}

static bool doubts_standby(struct hazard_check *check)
{
    const struct config *config = check->context->config;
    if (config->optional_master.line == 0 || config->masters < 2 || config->certain_masters != 1 ||
        (config->restart.kind != CONFIG_RESTART_NEVER && config->restart.doubt == NULL) ||
        hazard_states(check->context->scenario, "master.standby")) {
        return false;
    }
    hazard_describe(check, KEY_HA_TYPE,
                    "Only a profile starts this standby, and the other JobManager may not be "
                    "restarted.");
    check->finding->path = config->optional_master.path;
    check->finding->line = config->optional_master.line;
    check->finding->remedy = "Set `restart: on-failure` on the other JobManager. A scenario can "
                             "also state master.standby.";
    check->finding->run_doubt = "only a Compose profile starts the standby; add "
                                "`master.standby: true` if it is active, and otherwise `false`";
    return true;
}

// A list of times counts as two, because a run meets only a few of them.
static uint64_t count_crashes(const struct model_config *config)
{
    uint64_t crashes = 0;
    for (uint32_t i = 0; i < config->n_faults; i++) {
        const struct model_fault *fault = &config->faults[i];
        if (fault->process != MODEL_PROCESS_MASTER ||
            (fault->kind != MODEL_FAULT_KILL && fault->kind != MODEL_FAULT_TERMINATE)) {
            continue;
        }
        if (fault->trigger == MODEL_TRIGGER_EVERY) {
            crashes += fault->count > 0 && fault->count < UINT32_MAX ? fault->count : UINT32_MAX;
        } else {
            crashes += fault->trigger == MODEL_TRIGGER_AT_TIMES ? 2 : 1;
        }
    }
    return crashes;
}

// The model counts only YARN's attempts.
static bool exceeds_restart_limit(struct hazard_check *check)
{
    const struct config *config = check->context->config;
    const struct scenario *scenario = check->context->scenario;
    const struct config_restart *restart = &config->restart;
    if (scenario == NULL || restart->limit == 0 || scenario->config.master.standby ||
        count_crashes(&scenario->config) <= restart->limit) {
        return false;
    }
    hazard_describe(check, KEY_HA_TYPE,
                    "The restart policy has a limit of %u, and the faults can end the JobManager "
                    "more often.",
                    (unsigned)restart->limit);
    check->finding->path = restart->file != NULL ? restart->file : check->context->config_path;
    check->finding->line = restart->line;
    check->finding->remedy = "Raise that limit, and give a repeated fault a count.";
    check->finding->run_doubt =
        "the faults can exceed the JobManager's limit on restarts, which "
        "the runs ignore; raise that limit, and give a repeated fault a `count`";
    return true;
}

static bool no_successor_applies(struct hazard_check *check)
{
    const struct scenario *scenario = check->context->scenario;
    if (hazard_ha(check) == MODEL_HA_NONE) {
        return false;
    }
    hazard_describe(check, KEY_HA_TYPE,
                    "The scenario has no standby, and master.restart is never.");
    return describe_restart_policy(check) ||
           (scenario != NULL && !scenario->config.master.standby &&
            scenario->config.master.restart_never) ||
           doubts_standby(check) || doubts_restart_policy(check) || exceeds_restart_limit(check);
}

static const struct hazard no_successor = {
    .name = "NO-SUCCESSOR",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_READ,
    .severity = HAZARD_WARNING,
    .title = "the job stays suspended after a JobManager crash",
    .description =
        "High availability elects a leader among the running JobManagers. It does not start one. "
        "The rule is an error for a Job, Pod, container or Compose service that is never "
        "restarted. The verdict is \"cannot tell\" if a template or `extends` hides the restart "
        "policy, if the faults exceed its limit, or if the job relies on a standby that only a "
        "Compose profile starts.",
    .evidence = "Flink's documentation; simulated.",
    .remedy = "Run a standby JobManager, or let a supervisor restart the process after a failure. "
              "An application must not be restarted after a success (RUNS-AGAIN).",
    .applies = no_successor_applies,
};

static bool local_disk_applies(struct hazard_check *check)
{
    struct scenario_flink_value directory = hazard_value(check, KEY_STORAGE_DIR);
    const struct scenario_storage_scheme *scheme =
        directory.is_set ? scenario_storage_scheme_of(directory.text) : NULL;
    const struct scenario *scenario = check->context->scenario;
    hazard_describe(check, KEY_STORAGE_DIR, KEY_STORAGE_DIR " is a local path.");
    // The runs let every JobManager read that disk, even after the loss of its node.
    if (scenario != NULL && !hazard_names_storage(scenario)) {
        check->finding->remedy = "Use shared storage. If every host mounts this path, add "
                                 "`storage: nfs` or pass `--set storage=nfs`. For a single host, "
                                 "that value is posix.";
        check->finding->run_doubt =
            "the next JobManager may be unable to read the local " KEY_STORAGE_DIR
            "; add `storage: nfs` for a shared mount, or `storage: posix` for a single host";
    }
    return scheme != NULL && scheme->kind == MODEL_STORAGE_POSIX &&
           hazard_ha(check) != MODEL_HA_NONE &&
           (scenario == NULL || scenario->config.storage.kind != MODEL_STORAGE_NFS);
}

static const struct hazard local_disk = {
    .name = "LOCAL-DISK",
    .impact = HAZARD_MISCONFIGURATION,
    .basis = HAZARD_WAS_READ,
    .severity = HAZARD_WARNING,
    .title = "the next JobManager may find nothing to recover",
    .description = "A path without a scheme, or with file:, is on the JobManager's host. A "
                   "JobManager on another host cannot read it. The runs do not simulate that, so "
                   "a scenario's verdict is \"cannot tell\" until it has the key `storage`.",
    .evidence = "Flink's documentation.",
    .remedy = "Use shared storage, unless every host mounts this path.",
    .applies = local_disk_applies,
};

const struct hazard *const hazards_of_availability[] = {
    &storage_dir, &quorum,       &cluster_id,   &no_ha,      &workers_ha,
    &yarn_once,   &leader_latch, &no_successor, &local_disk, NULL};
