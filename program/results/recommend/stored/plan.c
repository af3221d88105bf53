// SPDX-License-Identifier: GPL-3.0-or-later
//
// The plan that a sweep simulated, as it is stored with the sweep. Only the places of its options
// are looked up again, because they depend on the user's files.
#include <stdio.h>
#include <string.h>

#include "flink/hazards/check.h"
#include "results/database/definition.h"
#include "results/database/statement.h"
#include "results/recommend/stored/plan.h"
#include "scenarios/loader/loader.h"
#include "scenarios/loader/redact.h"

#define PLACES_MAX 6u // that hazard_fix_set adds for one option

_Static_assert((int)SCENARIO_FOR_JOBMANAGER == (int)HAZARD_JOBMANAGER &&
                   (int)SCENARIO_FOR_TASKMANAGER == (int)HAZARD_TASKMANAGER &&
                   (int)SCENARIO_FOR_CLIENT == (int)HAZARD_CLIENT,
               "stored readers are processes");

// Stands in for the rule where none is stored: in a handwritten sweep, or one of an earlier
// release.
static const struct hazard unexplained = {
    .name = "FIXES", .severity = HAZARD_NOTE, .title = "the results of the sweep do not apply"};

struct reader {
    const struct hazard_context *context; // NULL: the files are not available
    struct sim_arena *arena;
    struct hazard_report *plan;
    int64_t fix; // of the plan's last finding
};

int recommend_read_origin(const struct survey *survey, const char *path,
                          struct hazard_overrides *list)
{
    struct results_statement s;
    results_statement_init(&s, survey->database.connection,
                           "SELECT value FROM sweep, json_each(" RESULTS_SWEEP_DEFINITION_SQL
                           ", ?) WHERE sweep_key = ?");
    results_statement_text(&s, path);
    results_statement_text(&s, survey->key);
    while (results_statement_row(&s)) {
        hazard_overrides_add(list, "%s", results_column_text(s.statement, 0));
    }
    return results_statement_release(&s);
}

static const char *keep(struct sim_arena *arena, const char *text, size_t size)
{
    char *copy = SIM_ARENA_NEW(arena, char, size + 1);
    if (copy != NULL) {
        memcpy(copy, text, size);
        copy[size] = '\0';
    }
    return copy;
}

// JVM options, host names and the like are never stored. Only such a value is taken from the rule
// again, which reads it from the user's files. Returns whether the rule has one.
static bool restore_value(const struct hazard_context *context, const struct hazard *rule,
                          struct hazard_option *option)
{
    struct hazard_finding finding;
    if (rule->fix == NULL) {
        return false;
    }
    hazard_remedy(context, rule, &finding);
    for (uint32_t i = 0; i < finding.fix.n_options; i++) {
        if (strcmp(finding.fix.options[i].key, option->key) == 0) {
            memcpy(option->value, finding.fix.options[i].value, sizeof(option->value));
            return true;
        }
    }
    return false;
}

void recommend_place_option(const struct hazard_context *context, struct hazard_fix *fix,
                            const struct hazard_option *stored)
{
    struct hazard_option option = *stored;
    if (context == NULL) {
        option.block = NULL;
        option.replaces = NULL;
        fix->options[fix->n_options++] = option;
    } else if (scenario_flink_has_xrs(option.value) &&
               !restore_value(context, hazard_find("STOP"), &option) &&
               hazard_lookup(context, CONFIG_MASTER, option.key).text[0] != '\0') {
        fix->options[fix->n_options++] = option; // without a place, it is printed to be appended
    } else {
        hazard_fix_set(context, fix, option.processes, option.key, option.value);
    }
}

// `fix` tells the findings apart.
static void add_option(struct reader *r, int64_t fix, const struct hazard_finding *empty,
                       struct hazard_option *option)
{
    struct hazard_report *plan = r->plan;
    bool is_redacted = strcmp(option->value, SCENARIO_REDACTED) == 0;
    if (is_redacted) {
        (void)snprintf(option->value, sizeof(option->value), "YOUR-VALUE");
    }
    if (plan->n_findings == 0 || fix != r->fix ||
        plan->findings[plan->n_findings - 1].fix.n_options + PLACES_MAX > HAZARD_OPTIONS_MAX) {
        hazard_report_add(plan, empty);
        r->fix = fix;
    }
    struct hazard_fix *last = &plan->findings[plan->n_findings - 1].fix;
    if (r->context == NULL) {
        last->options[last->n_options++] = *option;
        return;
    }
    // As when the plan was chosen, the earlier fixes count as made.
    const struct hazard_report earlier = {.findings = plan->findings,
                                          .n_findings = plan->n_findings - 1};
    struct hazard_context context = *r->context;
    context.applied = &earlier;
    if (is_redacted) {
        (void)restore_value(&context, empty->hazard, option);
    }
    recommend_place_option(&context, last, option);
}

static int read_reason(struct reader *r, sqlite3_stmt *row)
{
    const struct hazard *rule = hazard_find(results_column_text(row, 1));
    const char *warning = results_column_text(row, 3);
    const char *key = results_column_text(row, 4);
    const char *value = results_column_text(row, 5);
    unsigned readers = (unsigned)sqlite3_column_int(row, 6);
    bool is_for_job = (readers & SCENARIO_FOR_JOB) != 0;
    struct hazard_finding finding = {.hazard = rule != NULL ? rule : &unexplained};
    struct hazard_option option = {
        .key = keep(r->arena, key, strlen(key)),
        .processes = is_for_job ? HAZARD_CLIENT : readers & (HAZARD_CLUSTER | HAZARD_CLIENT),
        .elsewhere = is_for_job ? HAZARD_CLIENT : 0,
        .is_for_job = is_for_job};
    if (strlen(value) >= sizeof(option.value)) {
        return SQLITE_TOOBIG;
    }
    finding.severity = finding.hazard->severity;
    finding.warning = warning[0] != '\0' ? keep(r->arena, warning, strlen(warning)) : NULL;
    (void)snprintf(finding.fix.cost, sizeof(finding.fix.cost), "%s", results_column_text(row, 2));
    (void)snprintf(option.value, sizeof(option.value), "%s", value);
    if (option.key == NULL || (finding.warning == NULL && warning[0] != '\0')) {
        return SQLITE_NOMEM;
    }
    add_option(r, sqlite3_column_int64(row, 0), &finding, &option);
    return SQLITE_OK;
}

static int read_reasons(struct reader *r, const struct survey *survey, const char *definition)
{
    struct results_statement s;
    results_statement_init(
        &s, survey->database.connection,
        "SELECT json_extract(value, '$.fix'),"
        " json_extract(value, '$.rule'),"
        " json_extract(value, '$.cost'),"
        " json_extract(value, '$.warning'),"
        " json_extract(value, '$.key'),"
        " json_extract(value, '$.value'),"
        " json_extract(value, '$.readers') FROM json_each(nullif(?, ''), '$.origin.reasons')"
        " WHERE type = 'object'");
    results_statement_text(&s, definition);
    while (results_statement_row(&s)) {
        s.code = read_reason(r, s.statement);
    }
    return results_statement_release(&s);
}

// Adds a fix "PATH=VALUE" that has no reason, if it sets a Flink option or a policy.
static int read_unexplained(struct reader *r, const char *set)
{
    static const char prefix[] = "config.";
    size_t length = strcspn(set, "=");
    const char *path = keep(r->arena, set, length);
    if (path == NULL) {
        return SQLITE_NOMEM;
    }
    // JVM options are not in the option table.
    const char *key = strncmp(path, prefix, strlen(prefix)) == 0 ? path + strlen(prefix) : NULL;
    key = scenario_flink_key_of_path(path) != NULL ? scenario_flink_key_of_path(path) : key;
    key = scenario_key_is_policy(path) ? path : key;
    key = key != NULL && strcmp(key, KEY_WORKER_RECOVERY) == 0 ? KEY_RECOVERY : key;
    if (key == NULL || set[length] != '=' || hazard_plan_option(r->plan, key) != NULL) {
        return SQLITE_OK;
    }
    const struct hazard_finding finding = {.hazard = &unexplained, .severity = HAZARD_NOTE};
    struct hazard_option option = {.key = key, .processes = hazard_processes_of(key)};
    if (!recommend_unquote(set + length + 1, option.value, sizeof(option.value))) {
        return SQLITE_TOOBIG;
    }
    add_option(r, -1, &finding, &option);
    return SQLITE_OK;
}

// Removes the fixes whose options the files already have.
static void drop_applied(struct hazard_report *plan)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < plan->n_findings; i++) {
        if (plan->findings[i].fix.n_options > 0) {
            plan->findings[n++] = plan->findings[i];
        }
    }
    plan->n_findings = n;
}

int recommend_read_plan(const struct survey *survey, const struct hazard_context *context,
                        struct sim_arena *arena, struct hazard_report *plan)
{
    struct reader r = {.context = context, .arena = arena, .plan = plan};
    struct hazard_overrides fixes = {0};
    int code = read_reasons(&r, survey, survey->is_sweep ? survey->definition : "");
    code = code == SQLITE_OK ? recommend_read_origin(survey, "$.origin.fixes", &fixes) : code;
    for (uint32_t i = 0; code == SQLITE_OK && i < fixes.n_sets; i++) {
        code = read_unexplained(&r, fixes.sets[i]);
    }
    hazard_overrides_release(&fixes);
    drop_applied(plan);
    return code;
}

int recommend_read_advised(const struct survey *survey, const struct hazard_context *context,
                           struct sim_arena *arena, struct hazard_report *plan)
{
    struct reader r = {.context = context, .arena = arena, .plan = plan, .fix = -1};
    struct results_text advised = {0};
    int code = survey_read_advice(survey, "fixes", &advised);
    code = code == SQLITE_OK ? read_reasons(&r, survey, results_text_string(&advised)) : code;
    drop_applied(plan);
    results_text_release(&advised);
    return code;
}
