// SPDX-License-Identifier: GPL-3.0-or-later
//
// Hazards of application mode, in which the JobManager runs the program that submits the job.
#include <string.h>

#include "config/connectors.h"
#include "hazards/check.h"
#include "util/names.h"

#define KEY_DELETE_RESULT "job-result-store.delete-on-commit"

static bool has_operator(const struct hazard_check *check)
{
    return check->context->config->jobmanager.kind == CONFIG_WORKLOAD_OPERATOR;
}

// The operator keeps the result by default. Flink 2.3 has a second store, for the application.
static bool remembers_result(struct hazard_check *check)
{
    return hazard_ha(check) != MODEL_HA_NONE &&
           ((has_operator(check) && !hazard_value(check, KEY_DELETE_RESULT).is_set) ||
            hazard_value_is(check, KEY_DELETE_RESULT, "false") ||
            hazard_value_is(check, "application-result-store.delete-on-commit", "false"));
}

static bool runs_again_applies(struct hazard_check *check)
{
    static const char key[] = "execution.shutdown-on-application-finish";
    const struct config *config = check->context->config;
    const struct config_restart *restart = &config->restart;
    bool is_operated = has_operator(check);
    if (config->mode != CONFIG_MODE_APPLICATION || restart->kind == CONFIG_RESTART_NEVER ||
        hazard_is_streaming(check) || remembers_result(check)) {
        return false;
    }
    if (is_operated || hazard_value_is(check, key, "false")) {
        hazard_describe(check, is_operated ? KEY_HA_TYPE : key,
                        "The JobManager stays after the job has finished, and runs the job again "
                        "whenever it is restarted.");
        check->finding->remedy =
            is_operated ? "Enable high availability (NO-HA). The operator then keeps the result."
                        : "Delete the cluster when the job has finished. Or enable high "
                          "availability, set job-result-store.delete-on-commit to false, and give "
                          "each run its own cluster ID.";
        if (is_operated && hazard_value_is(check, KEY_DELETE_RESULT, "true")) {
            hazard_locate(check, CONFIG_MASTER, KEY_DELETE_RESULT);
            check->finding->remedy = "Remove " KEY_DELETE_RESULT ". With high availability, the "
                                     "operator then keeps the result.";
        }
        return true;
    }
    if (restart->repeats == NULL) {
        return false;
    }
    hazard_describe(check, KEY_HA_TYPE,
                    "%s, so the JobManager starts again when its job has finished.",
                    restart->repeats);
    check->finding->path = restart->file != NULL ? restart->file : check->context->config_path;
    check->finding->line = restart->line;
    return true;
}

static const struct hazard runs_again = {
    .name = "RUNS-AGAIN",
    .impact = HAZARD_WRONG_OUTPUT,
    .basis = HAZARD_WAS_READ,
    .ticket = "FLINK-41262",
    .severity = HAZARD_WARNING,
    .title = "a finished job is started again",
    .description = "An application's JobManager runs the job whenever it starts, unless it finds "
                   "the job's result. Flink deletes that result at the end, even with high "
                   "availability, unless job-result-store.delete-on-commit is false. The "
                   "Kubernetes operator sets that option, unless you set it yourself.",
    .evidence = "Read in the source of Flink 1.20.1 and of the operator (FLINK-41262).",
    .remedy = "Restart the JobManager only after a failure: use a Kubernetes Job, or the Docker "
              "restart policy on-failure.",
    .caveat = "A job that ends as FAILED also counts as a failure, so limit the restarts, as with "
              "backoffLimit or on-failure:3.",
    .applies = runs_again_applies,
};

static bool job_name_applies(struct hazard_check *check)
{
    const struct hazard_context *context = check->context;
    if (hazard_job_has(&context->job, JOB_CHANGING_NAME)) {
        check->finding->severity = HAZARD_ERROR;
    }
    hazard_describe(check, KEY_RECOVERY,
                    "Since 2.3, Flink recovers an application's job only if main() gives it the "
                    "same name again.");
    return (hazard_job_has(&context->job, JOB_CHANGING_NAME) ||
            context->config->mode == CONFIG_MODE_APPLICATION) &&
           hazard_version(check) >= 203 && hazard_recovers(check);
}

static const struct hazard job_name = {
    .name = "JOB-NAME",
    .impact = HAZARD_LOST_WORK,
    .basis = HAZARD_WAS_RUN,
    .severity = HAZARD_NOTE,
    .title = "a job whose name changes is not recovered",
    .description = "In application mode, a new JobManager runs main() again. Flink 2.3 finds the "
                   "interrupted job by its name. If the name contains the current time or a random "
                   "part, Flink submits a new job and discards the old one. Flink 1.20 ignores the "
                   "name.",
    .evidence = "Flink 2.3.0: nothing was recovered in 3 of 3 crashes with the time in the name, "
                "one of them with a fixed job ID. With a constant name, and on 1.20.5, every "
                "finished subtask was recovered in 2 of 2 each.",
    .remedy = "Derive the name only from the application's arguments. To simulate the loss, set "
              "job.changes-name: true in the scenario.",
    .applies = job_name_applies,
};

// --- JOB-ID --------------------------------------------------------------------------------------

#define POSSIBLE_HARM "A sink such as Iceberg's then drops the rows of later runs."

// Whether the user sets an ID. A running JobManager also shows the IDs that were generated for it.
static bool sets_id(const struct config *file, const char *key)
{
    const struct config_setting *id = file != NULL ? config_find(file, CONFIG_ALL, key) : NULL;
    return id != NULL ? file->blocks[id->block].wrapper != CONFIG_WRAPPER_ANSWER
                      : file != NULL && scenario_flink_is_later(file, key);
}

// The option that determines the job ID in place of the platform's cluster ID; or NULL.
static const char *overriding_id_key(struct hazard_check *check)
{
    const struct config *file = hazard_file(check->context);
    if (sets_id(file, CONFIG_JOB_ID)) {
        return CONFIG_JOB_ID;
    }
    unsigned version = hazard_version(check);
    return sets_id(file, "cluster.id") && (version == 0 || version >= 203) &&
                   check->context->config->mode == CONFIG_MODE_APPLICATION &&
                   !has_operator(check) && hazard_ha(check) != MODEL_HA_NONE
               ? "cluster.id"
               : NULL;
}

// The client of native Kubernetes overwrites the other option with its own.
static const char *cluster_id_key(const struct config *file)
{
    return config_is_native_kubernetes(file) ? KEY_CLUSTER_ID : KEY_HA_CLUSTER_ID;
}

static const char *find_job_id_harm(struct hazard_check *check);

// The operator draws a job ID for each run. Without the option, YARN and native Kubernetes draw a
// cluster ID, and a standalone cluster always has the same default.
static bool may_repeat_cluster_id(struct hazard_check *check)
{
    const struct config *file = hazard_file(check->context);
    if (file == NULL) { // a scenario alone says nothing on it, so only its sink is a reason to ask
        return hazard_job_has(&check->context->job, JOB_COMMIT_BY_JOB_ID) &&
               hazard_ha(check) != MODEL_HA_NONE;
    }
    if (has_operator(check) || hazard_ha(check) == MODEL_HA_NONE) {
        return false;
    }
    const char *key = cluster_id_key(file);
    bool is_drawn = config_is_for_yarn(file) || config_is_native_kubernetes(file);
    if (!is_drawn && file->mode != CONFIG_MODE_APPLICATION) {
        return true;
    }
    // A template usually has the date in it, but that is only assumed while no rows depend on it.
    struct hazard_check reading = *check;
    struct scenario_flink_value id =
        hazard_value(find_job_id_harm(&reading) != NULL ? &reading : check, key);
    if (config_is_for_yarn(file) && util_starts_with(id.text, "application_")) {
        return false; // a running JobManager shows the ID that YARN has drawn
    }
    return !is_drawn || id.is_set || scenario_flink_is_later(file, key);
}

// What a second run with the same job ID loses, as a sentence; NULL if the files show no harm.
static const char *find_job_id_harm(struct hazard_check *check)
{
    bool drops_commit = hazard_job_has(&check->context->job, JOB_COMMIT_BY_JOB_ID);
    for (uint32_t i = 0; i < scenario_connectors_count(); i++) {
        const struct scenario_connector *connector = scenario_connectors_at(i);
        drops_commit = drops_commit || (connector->commit == SCENARIO_COMMIT_BY_JOB_ID &&
                                        !config_ignores_iceberg_v2(check->context->config) &&
                                        hazard_value_is(check, connector->commit_option, "true"));
    }
    // The operator gives each run its own folder for results.
    return !has_operator(check) && remembers_result(check)
               ? "Flink keeps the first run's result, and skips later runs."
           : drops_commit
               ? "The sink then drops the rows of all later runs, although they end as FINISHED."
               : NULL;
}

// The path of the event log depends only on the storage folder, the cluster ID and the job ID.
static void warn_of_old_log(struct hazard_check *check, const char *key)
{
    struct hazard_check reading = *check; // the note does not depend on these values
    if (check->finding->severity != HAZARD_NOTE || !hazard_recovers(&reading)) {
        return;
    }
    hazard_describe(check, key,
                    "Unless each run has a new %s, it can replay the event log of an abandoned "
                    "run, and write that run's rows.",
                    key);
    check->finding->severity = HAZARD_WARNING;
    check->finding->damage = HAZARD_DAMAGE_BY_RECOVERY;
    check->finding->only_warns = true;
}

// Only the user knows whether something gives each run a new ID.
static void doubt_id(struct hazard_check *check, const char *harm)
{
    if (harm != NULL) {
        hazard_doubt_rows(check, "later runs of the job write no rows if they get the same job ID",
                          NULL);
    }
}

static bool overriding_id_applies(struct hazard_check *check, const char *key)
{
    const char *harm = find_job_id_harm(check);
    hazard_describe(check, key, "Every run gets the same job ID unless it has a new %s. %s", key,
                    harm != NULL ? harm : POSSIBLE_HARM);
    check->finding->remedy = "Remove that ID, or give each run a new one. It must not change when "
                             "a JobManager is restarted.";
    check->finding->severity = harm != NULL ? HAZARD_WARNING : HAZARD_NOTE;
    warn_of_old_log(check, key);
    doubt_id(check, harm);
    struct hazard_check reading = *check; // a template need not give each run a new ID
    const bool is_fixed =
        strchr(hazard_value(&reading, key).text, '$') == NULL && !reading.is_unknown;
    return (is_fixed || harm != NULL) && !hazard_is_streaming(check);
}

// Whether the job would keep its ID if it were an application. YARN draws one for each run.
static bool may_have_fixed_id(struct hazard_check *check)
{
    const struct scenario *scenario = check->context->scenario;
    const struct config *file = hazard_file(check->context);
    struct hazard_check reading = *check;
    return file != NULL && hazard_main_mode(check->context) == CONFIG_MODE_UNKNOWN &&
           (scenario == NULL || !util_starts_with(scenario->preset, "yarn") ||
            hazard_value(&reading, KEY_HA_CLUSTER_ID).is_set || reading.is_unknown);
}

static bool job_id_applies(struct hazard_check *check)
{
    const struct config *file = hazard_file(check->context);
    if (file != NULL && config_is_for_yarn(file) && may_repeat_cluster_id(check)) {
        hazard_describe(check, KEY_HA_CLUSTER_ID,
                        "On YARN, all applications with this " KEY_HA_CLUSTER_ID " share their "
                        "high-availability data, and every run gets the same job ID.");
        check->finding->remedy = "Remove " KEY_HA_CLUSTER_ID ". YARN gives each run its own.";
        check->finding->severity = HAZARD_WARNING;
        doubt_id(check, find_job_id_harm(check));
        return true;
    }
    const char *key = overriding_id_key(check);
    if (key != NULL) {
        return overriding_id_applies(check, key);
    }
    enum config_mode mode = file != NULL ? file->mode : CONFIG_MODE_UNKNOWN;
    if (!may_repeat_cluster_id(check) || mode == CONFIG_MODE_SESSION ||
        hazard_is_streaming(check)) {
        return false;
    }
    const char *harm = find_job_id_harm(check);
    if (mode == CONFIG_MODE_UNKNOWN) {
        hazard_describe(check, KEY_HA_TYPE,
                        "In application mode, each run needs a new cluster ID, or it gets the same "
                        "job ID. %s",
                        harm != NULL ? harm : "");
        if (harm != NULL && may_have_fixed_id(check)) {
            hazard_doubt_rows(check,
                              "later runs of an application write no rows if they get the same "
                              "job ID, and no file shows the deployment mode",
                              "set execution.target, which is remote for a session cluster");
        }
        return harm != NULL;
    }
    hazard_describe(
        check, cluster_id_key(file),
        "With high availability, every run gets the same job ID unless it has a new %s. %s",
        cluster_id_key(file), harm != NULL ? harm : POSSIBLE_HARM);
    // A running JobManager shows its own ID, but not whether the next run gets another.
    bool is_one_run = file->n_blocks > 0 && file->blocks[0].wrapper == CONFIG_WRAPPER_ANSWER;
    check->finding->severity = harm != NULL && !is_one_run ? HAZARD_WARNING : HAZARD_NOTE;
    if (!is_one_run) {
        warn_of_old_log(check, cluster_id_key(file));
    }
    doubt_id(check, harm);
    return true;
}

static const char *job_id_doubt(struct hazard_check *check)
{
    const char *key = overriding_id_key(check);
    if (key != NULL && strcmp(key, CONFIG_JOB_ID) != 0) {
        return "each run of an application gets a new cluster.id";
    }
    if (!may_repeat_cluster_id(check)) {
        return NULL;
    }
    if (check->context->config->mode != CONFIG_MODE_SESSION) {
        return "each run of an application gets a new cluster ID";
    }
    return hazard_ha(check) == MODEL_HA_ZOOKEEPER
               ? "no other cluster has the same " KEY_HA_CLUSTER_ID
               : NULL;
}

static const struct hazard job_id = {
    .name = "JOB-ID",
    .impact = HAZARD_WRONG_OUTPUT,
    .basis = HAZARD_WAS_PARTLY_RUN,
    .severity = HAZARD_NOTE,
    .title = "every run has the same job ID, so its output can be wrong",
    .description =
        "With high availability, an application's job ID is a hash of its cluster ID. Iceberg's "
        "IcebergSink takes a second run with that ID for a retry, and commits nothing. SQL uses "
        "that sink with table.exec.iceberg.use-v2-sink. If the files show this sink or "
        "job-result-store.delete-on-commit: false, the verdict is \"cannot tell\" until a comment "
        "says that each run gets its own ID. On YARN, any " KEY_HA_CLUSTER_ID
        " gets a warning. On Flink 2.3, cluster.id takes precedence. The Kubernetes operator draws "
        "a new job ID for each run. An ID in " CONFIG_JOB_ID " or --job-id applies on every "
        "platform, also under the operator and without high availability. With job recovery, a "
        "run can also replay the event log of an abandoned run, and read that run's input.",
    .evidence = "A standalone application with ZooKeeper, on Flink 1.20.5 with Iceberg 1.9.2 and "
                "on 2.3.0 with 1.11.0, one run each: the second load of 800 rows FINISHED and "
                "added none. With a new cluster ID, it added 800. SQL's default sink was not "
                "affected on 1.20.5. After an abandoned run, 2.3.0 wrote that run's rows, and "
                "1.20.5 kept restarting. Both were right with a new cluster ID. "
                "Native Kubernetes, YARN and the operator were not run.",
    .remedy =
        "Give each run a new cluster ID, for example with the date and time in it: " KEY_CLUSTER_ID
        " on native Kubernetes, and otherwise " KEY_HA_CLUSTER_ID
        ". It must not change when a JobManager is restarted.",
    .caveat = "An application that gets a new --job-id for each run is not affected. No release "
              "of Iceberg up to 1.12.0 has a fix.",
    .is_silent = true,
    .applies = job_id_applies,
    .doubt = job_id_doubt,
};

// --- ONE-EXECUTE ---------------------------------------------------------------------------------

// What limits an application to one job even without high availability, as a phrase; or NULL.
static const char *find_other_limit(struct hazard_check *check)
{
    const struct config *config = check->context->config;
    const struct config_setting *id = config_find(config, CONFIG_MASTER, CONFIG_JOB_ID);
    bool has_id = id != NULL ? !config->blocks[id->block].of_job
                             : scenario_flink_is_later(config, CONFIG_JOB_ID);
    return has_operator(check) ? "Under the Kubernetes operator"
           : has_id            ? "With a configured job ID"
                               : NULL;
}

static bool is_limited_by_ha(struct hazard_check *check)
{
    return hazard_version(check) < 203 && hazard_ha(check) != MODEL_HA_NONE;
}

static bool one_execute_applies(struct hazard_check *check)
{
    const struct config *file = hazard_file(check->context);
    bool is_application = check->context->config->mode == CONFIG_MODE_APPLICATION;
    if (!is_application || file == NULL || file->script.second_job_line == 0) {
        hazard_describe(check, KEY_HA_TYPE,
                        "With high availability, an application may call execute() only once.");
        return is_application && is_limited_by_ha(check);
    }
    const char *limit = find_other_limit(check);
    hazard_describe(check, KEY_HA_TYPE,
                    "The script submits several jobs. %s, an application fails at the second one, "
                    "in every run.",
                    limit != NULL ? limit : "With high availability");
    check->finding->severity = HAZARD_ERROR;
    const unsigned version = hazard_version(check);
    if (file->script.has_branches || version == 0 || version >= 203) {
        check->finding->severity = HAZARD_WARNING;
        hazard_doubt_rows(check,
                          file->script.has_branches
                              ? "the application fails if the rendered script submits several jobs"
                              : "the application fails at its second job, unless it has Flink 2.3 "
                                "or later and a runner of its own that allows it",
                          file->script.has_branches ? "pass the rendered script" : NULL);
    }
    check->finding->path = file->script.path;
    check->finding->line = file->script.second_job_line;
    return limit != NULL || hazard_ha(check) != MODEL_HA_NONE;
}

static const char *one_execute_doubt(struct hazard_check *check)
{
    const struct config *file = hazard_file(check->context);
    return file != NULL && file->mode != CONFIG_MODE_SESSION && is_limited_by_ha(check) &&
                   find_other_limit(check) == NULL
               ? "an application submits only one job"
               : NULL;
}

static const struct hazard one_execute = {
    .name = "ONE-EXECUTE",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_PARTLY_RUN,
    .ticket = "FLINK-32423",
    .severity = HAZARD_NOTE,
    .title = "a program that submits several jobs fails",
    .description =
        "An application with high availability or a configured job ID fails at its "
        "second job. The Kubernetes operator always configures a job ID. Flink 2.3 "
        "lifts the limit for programs, but not for its own runner of SQL scripts. The "
        "rule is an error if a SQL script shows several jobs. If the release, the runner "
        "or a template may avoid the limit, the verdict is \"cannot tell\".",
    .evidence = "Flink 1.20.5, one run: the first INSERT finished, and the second failed the "
                "application. Flink 2.3.0 with SqlDriver: the second INSERT was rejected in 3 of 3 "
                "runs with ZooKeeper, one of which ended as FINISHED, and in 1 of 1 with only a "
                "job ID. With neither, 2 of 2 ran both. The operator and other runners were not "
                "run.",
    .remedy = "Run one job per application, or use a session cluster. INSERTs that do not depend "
              "on each other can share a STATEMENT SET.",
    .caveat = "On Flink 2.3, your own runner with one TableEnvironment may submit several jobs if "
              "execution.submit-failed-job-on-application-error is false. The operator's default "
              "is true.",
    .stops_program = true,
    .applies = one_execute_applies,
    .doubt = one_execute_doubt,
};

// --- MAIN-AGAIN ----------------------------------------------------------------------------------

#define MAIN_REMEDY                                                                                \
    "For Paimon, use CREATE TABLE IF NOT EXISTS and INSERT OVERWRITE. For files or Hive, "         \
    "create and clear the output before you start the application, and use INSERT INTO."

static bool main_again_applies(struct hazard_check *check)
{
    const struct config_script *script = hazard_script(check->context);
    struct hazard_finding *finding = check->finding;
    enum config_mode mode = hazard_main_mode(check->context);
    bool deletes = script->deletion.line != 0 && hazard_recovers(check);
    const struct config_place *place = deletes ? &script->deletion : &script->creation;
    if (place->line == 0 || mode == CONFIG_MODE_SESSION || hazard_ha(check) == MODEL_HA_NONE) {
        return false;
    }
    hazard_describe(check, KEY_RECOVERY,
                    "In application mode, a new JobManager runs the script again. %s",
                    deletes ? "It then deletes the output of recovered writers."
                            : "Its CREATE then fails, with or without job recovery.");
    finding->path = place->path;
    finding->line = place->line;
    // Only the user can rule out application mode, so no fix may enable job recovery before that.
    if (mode == CONFIG_MODE_UNKNOWN && deletes && hazard_recovery_was_off(check)) {
        finding->remedy = MAIN_REMEDY " On a session cluster, set execution.target to remote.";
    } else if (mode == CONFIG_MODE_UNKNOWN) {
        finding->severity = HAZARD_NOTE;
    } else if (deletes && !script->is_deletion_open) {
        finding->severity = HAZARD_ERROR;
    }
    finding->damage = deletes ? HAZARD_DAMAGE_BY_RECOVERY : HAZARD_DAMAGE_NONE;
    finding->only_warns = !deletes;
    if (deletes && script->is_deletion_open) {
        hazard_doubt_rows(check,
                          "a new JobManager may delete the output of recovered writers, because a "
                          "template decides which table the script deletes or writes",
                          "pass the rendered script");
    } else if (mode == CONFIG_MODE_UNKNOWN && deletes) {
        hazard_doubt_rows(check,
                          "in application mode, a new JobManager deletes the output of recovered "
                          "writers, and no file shows the deployment mode",
                          "set execution.target, which is remote for a session cluster");
    }
    return true;
}

static void main_again_fix(struct hazard_check *check)
{
    if (check->finding->severity != HAZARD_NOTE && !check->finding->only_warns) {
        hazard_disable_recovery(check);
    }
}

static const struct hazard main_again = {
    .name = "MAIN-AGAIN",
    .impact = HAZARD_WRONG_OUTPUT,
    .basis = HAZARD_WAS_PARTLY_RUN,
    .severity = HAZARD_WARNING,
    .title = "an application's main() is not safe to repeat",
    .benefit = "Prevents missing rows when the script deletes its output again.",
    .description =
        "In application mode, every new JobManager runs main() from its start. If that "
        "clears the output folder, or drops, renames, empties or replaces the table, the rows "
        "of recovered writers are lost. The job ends as FINISHED, or its committer "
        "fails. A shorter snapshot pause makes that likelier. A CREATE without IF NOT "
        "EXISTS in a persistent catalog fails the application after any failover, also "
        "without job recovery. Session clusters are not affected.",
    .evidence = "Standalone applications on Flink 1.20.5 and 2.3.0: clearing the folder lost 38% "
                "of the rows in 4 of 4 crashes, and dropping or replacing a Paimon table failed "
                "the job. All were right without job recovery. CREATE TABLE AS failed on both "
                "versions, and the remedy for Paimon was right on both. TRUNCATE, DELETE, RENAME, "
                "procedures, and statements on databases and partitions were not run.",
    .remedy = "Do not use job recovery, or make main() safe to repeat. " MAIN_REMEDY,
    .cost = "A crash then restarts the job; to keep job recovery, delete before the application "
            "starts, or for Paimon use CREATE TABLE IF NOT EXISTS and INSERT OVERWRITE.",
    .caveat = "Recoup sees only SQL scripts, so check any other main() yourself. Only a "
              "deletion is an error. If no file shows the deployment mode, its verdict is "
              "\"cannot tell\".",
    .side_effects = HAZARD_NO_RECOVERY_EFFECTS,
    .is_verified = true,
    .is_silent = true,
    .loses_rows = true,
    .rules_out_recovery = true,
    .applies = main_again_applies,
    .fix = main_again_fix,
};

// --- the end of a job ----------------------------------------------------------------------------

static const struct hazard last_instant = {
    .name = "LAST-INSTANT",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_RUN,
    .severity = HAZARD_NOTE,
    .title = "a crash just after a job has finished can hang it",
    .description = "If the JobManager crashes before it has stored the result of a finished job, "
                   "its successor recovers every subtask and never ends the job. Further failovers "
                   "do not help. Without job recovery, the whole job runs again.",
    .evidence = "Flink 1.20.5 and 2.3.0: of seven crashes within 0.1 s after FINISHED, four left "
                "the job RUNNING, and three reran its last subtask. The result was typically "
                "stored within 0.15 s.",
    .remedy = "If all subtasks of a running job have finished, check its output and cancel it.",
    .caveat = "A simulated job ends before this window, unless a storage fault delays its result.",
};

static bool session_result_applies(struct hazard_check *check)
{
    hazard_describe(check, KEY_HA_TYPE,
                    "On Flink 2.3 and 2.4, a crash just after a job has ended can keep every later "
                    "JobManager of this session cluster from starting.");
    return check->context->config->mode == CONFIG_MODE_SESSION && hazard_version(check) >= 203 &&
           hazard_ha(check) != MODEL_HA_NONE;
}

static const struct hazard session_result = {
    .name = "SESSION-RESULT",
    .impact = HAZARD_FAILED_JOB,
    .basis = HAZARD_WAS_READ,
    .ticket = "FLINK-41682",
    .severity = HAZARD_NOTE,
    .title = "a crash just after a job has ended can stop a session cluster",
    .description = "Flink 2.3.0 to 2.4.0 store a job's result, and then that of its application. "
                   "If the JobManager of a session cluster crashes between the two, every "
                   "successor stops during its start. No release has the fix yet.",
    .evidence = "Read in the ticket and in Flink's source.",
    .remedy = "Alert on a JobManager that keeps restarting. Start such a cluster with a new "
              "cluster ID, and submit its unfinished jobs again.",
    .caveat = "Recoup does not simulate it.",
    .applies = session_result_applies,
};

const struct hazard *const hazards_of_applications[] = {
    &runs_again, &job_name, &job_id, &one_execute, &main_again, &last_instant, &session_result,
    NULL};
