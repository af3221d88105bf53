// SPDX-License-Identifier: GPL-3.0-or-later
//
// Hazards of the configuration file itself.
#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "hazards/check.h"
#include "loader/flink_memory.h"
#include "loader/options.h"
#include "loader/units.h"
#include "util/names.h"

#define KEY_WORKER_SLOTS SCENARIO_SLOTS_KEY

static bool has_problem(struct hazard_check *check, const struct config_setting *setting)
{
    return scenario_flink_setting_check(setting, check->finding->message,
                                        sizeof(check->finding->message));
}

static bool is_forbidden_by_operator(struct hazard_check *check,
                                     const struct config_setting *setting)
{
    static const char *const keys[] = {"kubernetes.cluster-id", "kubernetes.namespace",
                                       "high-availability.cluster-id"};
    const struct config *config = check->context->config;
    for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
        if (config->blocks[setting->block].wrapper == CONFIG_WRAPPER_DEPLOYMENT &&
            strcmp(setting->key, keys[i]) == 0) {
            hazard_describe(check, keys[i], "The Kubernetes operator forbids %s. Remove it.",
                            keys[i]);
            return true;
        }
    }
    return false;
}

// The simulation reads none of these options, so the table of keys has no row for them.
static bool is_bad_worker_size(const struct config_setting *setting)
{
    int64_t bytes = 0;
    return util_starts_with(setting->key, "taskmanager.memory.") && setting->field == NULL &&
           (util_ends_with(setting->key, "size") || util_ends_with(setting->key, ".min") ||
            util_ends_with(setting->key, ".max")) &&
           strspn(setting->value, "0123456789") > 0 &&
           (scenario_units_flink_refuses(setting->value) ||
            scenario_units_flink_size(setting->value, &bytes) != SCENARIO_UNITS_OK);
}

// The advice simulates its own options as overrides, before the user can fill them in.
static bool keeps_placeholder(const struct hazard_check *check,
                              const struct config_setting *setting)
{
    const struct scenario *scenario = check->context->scenario;
    char path[HAZARD_TEXT_SIZE];
    if (strstr(setting->value, HAZARD_PLACEHOLDER) == NULL) {
        return false;
    }
    (void)snprintf(path, sizeof(path), "config.%s", setting->key);
    const struct scenario_value *value =
        scenario != NULL ? scenario_find_value(scenario, path) : NULL;
    return value != NULL ? value->origin != SCENARIO_OVERRIDE
                         : setting->line != 0 ||
                               check->context->config->blocks[setting->block].wrapper !=
                                   CONFIG_WRAPPER_SCENARIO;
}

static bool may_speculate(const struct hazard_check *check)
{
    const struct hazard_context *context = check->context;
    return hazard_lookup(context, CONFIG_MASTER, SCENARIO_SPECULATION_KEY).number != 0 ||
           scenario_flink_is_later(context->config, SCENARIO_SPECULATION_KEY);
}

// Why Flink rejects a value that a scenario accepts, or NULL.
static const char *why_rejected(const struct hazard_check *check,
                                const struct config_setting *setting)
{
    const struct scenario_flink_key *row = scenario_flink_keys_find(setting->key);
    const char *key = row != NULL ? row->option.key : "";
    const char *text = setting->value;
    unsigned version = hazard_version(check);
    if (keeps_placeholder(check, setting)) {
        return "the value has a " HAZARD_PLACEHOLDER "... placeholder. Fill it in";
    }
    if (row != NULL && row->option.type == SCENARIO_DURATION && text[0] == 'P' && version != 0 &&
        version < 201) {
        return "ISO 8601 durations need Flink 2.1. Write a number and a unit, such as 10 s";
    }
    if (row == NULL && is_bad_worker_size(setting)) {
        return "Flink needs a whole number and one of the units b, kb, mb, gb and tb";
    }
    if (row != NULL && row->option.type == SCENARIO_SIZE && scenario_units_flink_refuses(text)) {
        return "Flink does not know this unit of size. Write b, kb, mb, gb or tb";
    }
    if (strcmp(key, "restart-strategy.exponential-delay.attempts-before-reset-backoff") == 0 &&
        strcmp(text, "infinite") == 0) {
        return "the value must be an integer. Remove the option for no limit";
    }
    if (strcmp(key, "restart-strategy.exponential-delay.backoff-multiplier") == 0 &&
        scenario_flink_value_parse(key, text).number == INT64_C(1000000000)) {
        return "the value must be greater than 1";
    }
    if (row != NULL && text[strspn(text, "+-0123456789")] != '\0' &&
        scenario_flink_needs_ms(row, scenario_flink_release(check->context->config->version))) {
        return "the value must be a number of milliseconds, without a unit";
    }
    if (strcmp(key, SCENARIO_CONSTRAINT_KEY) == 0 && may_speculate(check) &&
        scenario_choice_index(SCENARIO_UNFINISHED_PRODUCERS, text, true) == 0) {
        return "speculative execution needs finished producers. Remove the option";
    }
    if (strcmp(key, KEY_SCHEDULER) == 0 && version >= 200 &&
        scenario_choice_index("Ng", text, true) == 0) {
        return "Flink 2.x has no scheduler Ng. Write Default";
    }
    return NULL;
}

static bool bad_value_applies_to(struct hazard_check *check, const struct config_setting *setting)
{
    const char *reason = why_rejected(check, setting);
    char clause[SCENARIO_CLAUSE_SIZE];
    if (scenario_flink_lacks(setting->key, check->context->config->version, clause,
                             sizeof(clause))) {
        return false;
    }
    if (scenario_flink_needs_speculation(setting->key) && !may_speculate(check)) {
        return false;
    }
    if (reason != NULL) {
        hazard_describe(check, setting->key, "%s: %s.", setting->key, reason);
        return true;
    }
    if (is_forbidden_by_operator(check, setting)) {
        return true;
    }
    return scenario_flink_keys_find(setting->key) != NULL && has_problem(check, setting);
}

// The name under which the JobManager reads a memory option.
static const char *memory_key(const struct hazard_check *check, enum scenario_memory_option option)
{
    const struct hazard_context *context = check->context;
    const char *key = scenario_memory_key(option);
    const char *preset = context->scenario != NULL ? context->scenario->preset : "";
    bool has_old_name = hazard_version(check) < 200 &&
                        option == scenario_memory_of_old_key(hazard_file(context), preset) &&
                        !hazard_lookup(context, CONFIG_MASTER, key).is_set &&
                        !scenario_flink_is_later(context->config, key);
    return has_old_name ? SCENARIO_OLD_MEMORY_KEY : key;
}

static bool jobmanager_lacks_memory(struct hazard_check *check)
{
    struct scenario_flink_value values[SCENARIO_MEMORY_OPTIONS];
    char problem[SCENARIO_MEMORY_PROBLEM_SIZE];
    const char *first = NULL;
    for (enum scenario_memory_option i = 0; i < SCENARIO_MEMORY_OPTIONS; i++) {
        const char *key = memory_key(check, i);
        values[i] = hazard_lookup(check->context, CONFIG_MASTER, key);
        if (values[i].is_wrong || scenario_flink_is_later(check->context->config, key)) {
            return false;
        }
        first = first == NULL && values[i].is_set ? key : first;
    }
    if (first == NULL || !scenario_memory_prevents_start(values, first, problem)) {
        return false;
    }
    hazard_describe(check, first, "%s.", problem);
    hazard_locate(check, CONFIG_MASTER, first);
    // The rest of an incomplete configuration may shrink the other parts of the memory.
    if (config_missing(check->context->config) != NULL) {
        check->finding->severity = HAZARD_WARNING;
    }
    return true;
}

static bool slot_limit_allows_no_worker(struct hazard_check *check)
{
    const struct hazard_context *context = check->context;
    struct scenario_flink_value limit =
        hazard_lookup(context, CONFIG_MASTER, SCENARIO_SLOT_LIMIT_KEY);
    struct scenario_flink_value stated = hazard_lookup(context, CONFIG_WORKERS, KEY_WORKER_SLOTS);
    int64_t slots = 0;
    if (!limit.is_set || limit.is_wrong ||
        scenario_units_integer(stated.text, &slots) != SCENARIO_UNITS_OK || slots <= limit.number) {
        return false;
    }
    hazard_describe(check, SCENARIO_SLOT_LIMIT_KEY,
                    "Flink can start no TaskManager, because " SCENARIO_SLOT_LIMIT_KEY
                    " (%s) is below " KEY_WORKER_SLOTS " (%s). Raise the limit.",
                    limit.text, stated.text);
    return true;
}

// Whether the heartbeat interval of `sender` exceeds the timeout of `receiver`.
static bool outlasts_timeout(struct hazard_check *check, enum config_role sender,
                             enum config_role receiver)
{
    struct scenario_flink_value interval = hazard_value_for(check, sender, KEY_HEARTBEAT_INTERVAL);
    struct scenario_flink_value timeout = hazard_value_for(check, receiver, KEY_HEARTBEAT_TIMEOUT);
    const char *key = timeout.is_set ? KEY_HEARTBEAT_TIMEOUT : KEY_HEARTBEAT_INTERVAL;
    if (interval.is_wrong || timeout.is_wrong || interval.number <= timeout.number) {
        return false;
    }
    hazard_describe(check, key,
                    "%sheartbeat.timeout (%s) is shorter than %sheartbeat.interval (%s).",
                    sender != receiver ? "The TaskManagers' " : "",
                    hazard_duration(timeout.number).text,
                    sender != receiver ? "the JobManager's " : "",
                    hazard_duration(interval.number).text);
    hazard_locate(check, timeout.is_set ? receiver : sender, key);
    return true;
}

static bool bad_value_applies(struct hazard_check *check)
{
    const struct config *config = check->context->config;
    if (config->empty_key != NULL) {
        hazard_describe(check, config->empty_key,
                        "%.100s has no value. Flink rejects a config.yaml with such a key.",
                        config->empty_key);
        check->finding->line = config->empty_line;
        return true;
    }
    if (jobmanager_lacks_memory(check) || slot_limit_allows_no_worker(check)) {
        return true;
    }
    // Only the JobManager sends heartbeats, but each process checks its own pair of options.
    return outlasts_timeout(check, CONFIG_MASTER, CONFIG_MASTER) ||
           (config_has_role(config, CONFIG_WORKERS) &&
            (outlasts_timeout(check, CONFIG_WORKERS, CONFIG_WORKERS) ||
             outlasts_timeout(check, CONFIG_MASTER, CONFIG_WORKERS)));
}

static const struct hazard bad_value = {
    .name = "BAD-VALUE",
    .impact = HAZARD_MISCONFIGURATION,
    .basis = HAZARD_WAS_RUN,
    .severity = HAZARD_ERROR,
    .title = "Flink rejects a value",
    .description =
        "The process does not start, or the job fails at submission. Examples are a misspelled "
        "choice, the unit MiB (Flink's units are b, kb, mb, gb and tb), a heartbeat.timeout below "
        "heartbeat.interval, JobManager memory that leaves no heap, a slot limit that allows no "
        "TaskManager, a key of config.yaml without a value, and a YOUR-... placeholder.",
    .evidence = "Tested with the configuration classes of Flink 1.20.1.",
    .remedy = "Correct the value. `recoup list options` shows the valid ones.",
    .prevents_start = true,
    .applies = bad_value_applies,
    .applies_to = bad_value_applies_to,
};

static bool unknown_key_applies_to(struct hazard_check *check, const struct config_setting *setting)
{
    char clause[SCENARIO_CLAUSE_SIZE];
    // The loader refuses a misspelled key of the scenario itself.
    if (check->context->config->blocks[setting->block].wrapper == CONFIG_WRAPPER_SCENARIO) {
        return false;
    }
    if (scenario_flink_ignores(hazard_file(check->context), setting, clause, sizeof(clause))) {
        clause[0] = (char)toupper((unsigned char)clause[0]);
        hazard_describe(check, setting->key, "%s.", clause);
        return true;
    }
    return scenario_flink_keys_find(setting->key) == NULL && has_problem(check, setting);
}

static const struct hazard unknown_key = {
    .name = "UNKNOWN-KEY",
    .impact = HAZARD_MISCONFIGURATION,
    .basis = HAZARD_WAS_READ,
    .severity = HAZARD_WARNING,
    .title = "Flink ignores an option",
    .description = "Flink ignores a misspelled option without a message, and one that its version "
                   "does not have. It takes a restart strategy and its values from one side only: "
                   "the job if that sets the type, and otherwise the cluster.",
    .evidence = "Read in Flink's source.",
    .remedy = "Correct the name of the option or its place, or remove it.",
    .applies_to = unknown_key_applies_to,
};

static bool old_file_applies(struct hazard_check *check)
{
    const struct config *config = check->context->config;
    for (uint32_t i = 0; hazard_version(check) >= 200 && i < config->n_blocks; i++) {
        if (strstr(config->blocks[i].path, "flink-conf.yaml") != NULL) {
            hazard_describe(check, KEY_HA_TYPE, "Flink 2.x does not read flink-conf.yaml.");
            check->finding->line = config->blocks[i].line;
            check->finding->path = hazard_path(check->context, &config->blocks[i]);
            return true;
        }
    }
    return false;
}

static const struct hazard old_file = {
    .name = "OLD-FILE",
    .impact = HAZARD_MISCONFIGURATION,
    .basis = HAZARD_WAS_READ,
    .severity = HAZARD_ERROR,
    .title = "Flink does not read this file",
    .description = "Flink 2.0 and later read only config.yaml, and do not start without it.",
    .evidence = "Flink's documentation and source.",
    .remedy = "Move the options to config.yaml. Quote values that contain `: `, `*` or `#`.",
    .prevents_start = true,
    .applies = old_file_applies,
};

// Returns the first table with a template that no key of a scenario settles, or NULL.
static const struct config_sink *find_open_table(const struct hazard_context *context)
{
    const struct config_sink *table = hazard_script(context)->sinks;
    if (context->scenario != NULL) {
        return context->scenario->open_table;
    }
    while (table != NULL && config_sink_template(context->config, table) == NULL) {
        table = table->next;
    }
    return table;
}

static bool doubts_script(struct hazard_check *check)
{
    const struct hazard_context *context = check->context;
    const struct config_sink *table = find_open_table(context);
    struct config_place place = hazard_script(context)->open_source;
    struct hazard_check reading = *check;
    char risk[HAZARD_VALUE_SIZE], remedy[HAZARD_VALUE_SIZE] = "pass the rendered script";
    if (table == NULL && (place.line == 0 || hazard_job_has(&context->job, JOB_STATED_SOURCE) ||
                          !hazard_recovers(&reading))) {
        return false;
    }
    place = table != NULL ? table->place : place;
    (void)snprintf(risk, sizeof(risk), "the script's %s is not a known value, so %s",
                   table != NULL ? config_sink_template(context->config, table) : "kind of source",
                   table != NULL ? "its sink may lose or repeat rows"
                                 : "a recovery may repeat rows");
    const char *key = table != NULL ? config_template_remedy(context->config, table) : "source";
    if (context->scenario != NULL && key != NULL) {
        (void)snprintf(remedy, sizeof(remedy),
                       "pass the rendered script, or give that stage a '%s'", key);
    }
    hazard_describe(check, KEY_RECOVERY, "T%s.", risk + 1);
    hazard_doubt_rows(check, risk, remedy);
    check->finding->path = place.path;
    check->finding->line = place.line;
    return !hazard_is_streaming(&reading);
}

// No key of a stage can stand for a statement, because it may do anything.
static bool doubts_statement(struct hazard_check *check)
{
    const struct config_place place = hazard_script(check->context)->open_statement;
    struct hazard_check reading = *check;
    if (place.line == 0 || hazard_is_streaming(&reading)) {
        return false;
    }
    hazard_describe(check, KEY_RECOVERY, "A template fills in this statement.");
    hazard_doubt_rows(check, "a template fills in a statement, which may delete or write rows",
                      "pass the rendered script");
    check->finding->path = place.path;
    check->finding->line = place.line;
    return true;
}

// The scheme of that address decides which storage is simulated, and whether STORE-HANG applies.
static bool hides_storage(struct hazard_check *check)
{
    const struct hazard_context *context = check->context;

    return scenario_flink_is_later(context->config, KEY_STORAGE_DIR) &&
           !hazard_names_storage(context->scenario) && hazard_recovers(check) &&
           (context->job.is_known || hazard_decides_parallelism(check));
}

// No rule depends on that policy, and the runs do only if the job can lose its last TaskManager.
static bool doubts_worker_restart(struct hazard_check *check)
{
    const struct scenario *scenario = check->context->scenario;
    const struct config_restart *restart = &check->context->config->worker_restart;
    if (scenario == NULL || restart->doubt == NULL || scenario->config.cluster.workers > 1 ||
        hazard_states(scenario, "cluster.restart")) {
        return false;
    }
    hazard_describe(check, KEY_RECOVERY, "%s, so the only TaskManager may not be restarted.",
                    restart->doubt);
    check->finding->path = restart->file != NULL ? restart->file : check->context->config_path;
    check->finding->line = restart->line;
    check->finding->remedy = "Pass the rendered file, or state cluster.restart.";
    check->finding->run_doubt = "the TaskManager's restart policy is unknown; pass the rendered "
                                "file, or add a key such as `cluster.restart: 10 s`";
    return true;
}

static bool template_applies(struct hazard_check *check)
{
    const struct hazard_context *context = check->context;
    if (doubts_statement(check) || doubts_script(check) || doubts_worker_restart(check)) {
        return true;
    }
    const char *key = scenario_flink_find_template(context->config);
    struct hazard_check reading = *check; // the rule is about the unknown values
    if (key == NULL && hides_storage(&reading)) {
        key = KEY_STORAGE_DIR;
        check->finding->remedy = "Pass the rendered file, or write the scheme before the template. "
                                 "A scenario can also state it, as in `storage: s3`.";
        check->finding->run_doubt = "the scheme of " KEY_STORAGE_DIR " is unknown; pass its "
                                    "value, or add a key such as `storage: s3`";
    }
    if (key == NULL || hazard_is_streaming(&reading)) {
        return false;
    }
    hazard_describe(check, key,
                    "The value of %s is unknown, so the rules that depend on it are skipped.", key);
    return true;
}

static const struct hazard unrendered = {
    .name = "TEMPLATE",
    .impact = HAZARD_MISCONFIGURATION,
    .basis = HAZARD_IS_OWN,
    .severity = HAZARD_WARNING,
    .title = "an option that affects recovery has an unknown value",
    .description =
        "Recoup cannot simulate a job or compute a fix from a template variable, or "
        "from a value that Flink masks as `******`. `lint` then cannot tell, and a "
        "simulation is refused. Addresses, and values that the job does not use, may stay unknown. "
        "Job recovery needs the scheme of " KEY_STORAGE_DIR ", or the scenario's key `storage`. "
        "A template in a table's name, connector, write mode or transactions is simulated as its "
        "default, and the verdict is \"cannot tell\" until a key of the stage supplies the value. "
        "A statement that a template fills in needs the rendered script.",
    .evidence = "A limitation of Recoup.",
    .remedy = "Use the output of `helm template`, `docker compose config` or `envsubst`. Supply a "
              "masked value with `--overlay`.",
    .hides_input = true,
    .applies = template_applies,
};

#define SQL_UNREAD_RISK "the job's SQL is not read, and may lose or repeat rows"

// An overlay has some SQL, but not all that the files run.
static void describe_missing_script(struct hazard_check *check,
                                    const struct config_needed_script *script)
{
    const char *name = script->name != NULL ? script->name : "the job's script";
    char remedy[HAZARD_VALUE_SIZE];
    hazard_describe(check, KEY_RECOVERY, "This file runs %.80s, which is not among the overlays.",
                    name);
    (void)snprintf(remedy, sizeof(remedy), "add %.80s %s", name,
                   check->context->scenario != NULL ? "to config-file" : "with --overlay");
    hazard_doubt_rows(check, SQL_UNREAD_RISK, remedy);
    check->finding->path = script->path;
    check->finding->line = script->line;
}

static bool sql_unread_applies(struct hazard_check *check)
{
    const struct config *config = check->context->config;
    const struct config_unread_sql *sql = &config->unread_sql;
    const struct config_needed_script *missing = config_find_missing_script(config);
    const bool has_layer = config_has_sql_layer(config);
    if (sql->place.line == 0 || (has_layer && missing == NULL && !sql->is_embedded) ||
        hazard_is_streaming(check)) {
        return false;
    }
    if (has_layer && missing != NULL) {
        describe_missing_script(check, missing);
        return true;
    }
    hazard_describe(check, KEY_RECOVERY, "This file %s, which Recoup does not read.",
                    !sql->is_embedded ? "runs a SQL script"
                    : sql->is_run     ? "contains SQL"
                                      : "may contain Flink SQL");
    check->finding->path = sql->place.path;
    check->finding->line = sql->place.line;
    check->finding->severity = sql->is_run && !has_layer ? HAZARD_WARNING : HAZARD_NOTE;
    check->finding->remedy = has_layer ? "Check that your SQL overlays have all of it." : NULL;
    if (check->finding->severity == HAZARD_WARNING) {
        hazard_doubt_rows(check, SQL_UNREAD_RISK,
                          check->context->scenario != NULL
                              ? "add the statements as a .sql file to config-file"
                              : "add the statements as a .sql file with --overlay");
    }
    return true;
}

static const struct hazard sql_unread = {
    .name = "SQL-UNREAD",
    .impact = HAZARD_MISCONFIGURATION,
    .basis = HAZARD_IS_OWN,
    .severity = HAZARD_WARNING,
    .title = "the SQL of a shell script or manifest is not checked",
    .description = "Recoup does not read SQL in a here-document, an argument, a variable or a "
                   "ConfigMap, nor the "
                   "files that an argument names. The rules miss its options, sources and sinks. "
                   "If the SQL client or the job's program gets that SQL, "
                   "the verdict is \"cannot tell\" until the overlays have it. Each script that an "
                   "argument names needs an overlay with the same file name. "
                   "Otherwise this rule is a note.",
    .evidence = "A limitation of Recoup.",
    .remedy = "Put the statements in a .sql file, and add it with `--overlay` or to the scenario's "
              "config-file.",
    .hides_input = true,
    .applies = sql_unread_applies,
};

static enum hazard_severity severity_of(struct hazard_check *check,
                                        const struct scenario_difference *difference)
{
    if (check->context->config->unread != NULL || difference->is_doubt) {
        return HAZARD_NOTE; // the missing part may have the option, or the names may be aliases
    }
    // The other rules see "off", but the JobManager with recovery can still replay its own log.
    if (difference->role == CONFIG_MASTER && strcmp(difference->key, KEY_RECOVERY) == 0) {
        return HAZARD_ERROR;
    }
    if (difference->is_heartbeat) {
        return HAZARD_WARNING; // it matters without job recovery too
    }
    return difference->is_ordered || !hazard_recovers(check) ? HAZARD_NOTE : HAZARD_WARNING;
}

static bool mixed_options_applies(struct hazard_check *check)
{
    const struct hazard_context *context = check->context;
    struct scenario_difference shown = {0};
    enum hazard_severity severity = HAZARD_NOTE;
    unsigned count = 0;
    for (struct scenario_difference at = {0};
         scenario_flink_next_difference(context->config, &at);) {
        // An applied fix gives all processes its value, which has no setting.
        struct scenario_flink_value value = hazard_lookup(context, at.role, at.key);
        if (value.is_set && value.setting == NULL) {
            continue;
        }
        if (count++ == 0 || severity_of(check, &at) < severity) {
            shown = at;
            severity = severity_of(check, &at);
        }
    }
    if (count == 0 || hazard_is_streaming(check)) {
        return false;
    }
    char more[48] = "";
    if (count > 1) {
        (void)snprintf(more, sizeof(more), " %u more %s too.", count - 1,
                       count > 2 ? "options differ" : "option differs");
    }
    if (shown.is_doubt) {
        hazard_describe(check, shown.key,
                        "%s. Unless those are one ensemble, neither is the other's standby.%s",
                        shown.clause, more);
    } else if (shown.splits_cluster) {
        hazard_describe(check, shown.key, "%s, so they are not one cluster.%s", shown.clause, more);
    } else {
        hazard_describe(check, shown.key, "%s. Recoup checks %s the value of %.60s.%s",
                        shown.clause,
                        shown.is_ordered ? "and simulates the worse one," : "only", shown.process,
                        more);
    }
    hazard_locate(check, shown.role, shown.key);
    check->finding->severity = severity;
    return true;
}

static const struct hazard mixed_options = {
    .name = "MIXED-OPTIONS",
    .impact = HAZARD_MISCONFIGURATION,
    .basis = HAZARD_WAS_READ,
    .severity = HAZARD_ERROR,
    .title = "processes have different options",
    .description =
        "Each Compose service and each Kubernetes object reads its own configuration. A JobManager "
        "without job recovery neither writes nor replays an event log, so a failover to or from it "
        "recovers nothing. That difference is an error. Another difference is a note if the other "
        "rules check the worse value, and a warning if Recoup cannot tell which value is worse. "
        "A simulation is then refused. The addresses of servers may differ, but not the cluster's "
        "ID or its storage folder.",
    .evidence = "Read in Flink's source.",
    .remedy = "Give all JobManagers the same value, and likewise all TaskManagers.",
    .applies = mixed_options_applies,
};

static bool mixed_releases_applies(struct hazard_check *check)
{
    const struct config_release *release = check->context->config->release;
    const struct config_release *other = check->context->config->other_release;
    if (other == NULL) {
        return false;
    }
    hazard_describe(check, KEY_RECOVERY,
                    "This line shows Flink %.10s, but %.200s:%u shows %.10s. The other rules test "
                    "%.10s.",
                    release->text, other->place.path, (unsigned)other->place.line, other->text,
                    release->text);
    check->finding->path = release->place.path;
    check->finding->line = release->place.line;
    return true;
}

static const struct hazard mixed_releases = {
    .name = "MIXED-RELEASES",
    .impact = HAZARD_MISCONFIGURATION,
    .basis = HAZARD_IS_OWN,
    .severity = HAZARD_ERROR,
    .title = "the files show two releases of Flink",
    .description =
        "Some defects affect only certain releases, so flinkVersion, the images of the JobManagers "
        "and TaskManagers, and the JARs of the distribution must agree. The other rules test the "
        "release of an image or JAR, and of two such releases the one with more defects. A "
        "simulation is refused.",
    .evidence = "A check of Recoup.",
    .remedy = "Correct the place that is out of date. To simulate another release than the "
              "files have, pass `--set flink-release=...`.",
    .applies = mixed_releases_applies,
};

static bool streaming_applies(struct hazard_check *check)
{
    if (!hazard_is_streaming(check)) {
        return false;
    }
    bool by_mode = hazard_value_is(check, "execution.runtime-mode", "streaming");
    const char *key = by_mode ? "execution.runtime-mode" : "execution.checkpointing.interval";
    hazard_describe(check, key,
                    "%s indicates a streaming job, so the rules for batch jobs were skipped.",
                    hazard_value(check, key).is_set ? key : "The upgradeMode");
    return true;
}

static const struct hazard streaming = {
    .name = "STREAMING",
    .impact = HAZARD_MISCONFIGURATION,
    .basis = HAZARD_WAS_READ,
    .severity = HAZARD_NOTE,
    .title = "this looks like a streaming configuration",
    .description =
        "Streaming jobs recover from checkpoints and do not need job recovery. Without a job, lint "
        "assumes streaming if the file sets the runtime mode STREAMING, a checkpoint interval or a "
        "stateful upgradeMode. A job given to Recoup is always a batch job.",
    .evidence = "Flink's documentation.",
    .remedy = "If the cluster also runs batch jobs, pass one of them to `recoup advise`.",
    .applies = streaming_applies,
};

const struct hazard *const hazards_of_files[] = {&bad_value,      &old_file,    &unrendered,
                                                 &sql_unread,     &unknown_key, &mixed_options,
                                                 &mixed_releases, &streaming,   NULL};
