// SPDX-License-Identifier: GPL-3.0-or-later
#include "flink/hazards/verdict.h"

#include <string.h>

#include "flink/hazards/check.h"
#include "scenarios/loader/scenario.h"

#define ISSUES_MAX 16u
#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

enum write_mode { APPEND = 0, OVERWRITE = 1, UPSERT = 2, COMPACT = 4 };

// Runs in validation/flink/recoveries/records/, all on session clusters.
// tests/flink/test_verdict.py checks each row against its record.
static const struct tested_sink {
    const char *connector;
    unsigned mode, version;
    const char *run;
} tested_sinks[] = {
    {"paimon", APPEND, 120, "paimon-append+2"},
    {"paimon", APPEND, 203, "paimon-append+2"},
    {"paimon", OVERWRITE, 120, "paimon-overwrite+2"},
    {"paimon", OVERWRITE, 203, "paimon-overwrite+2"},
    {"paimon", UPSERT, 120, "paimon-fixed+3.0s"},
    {"paimon", OVERWRITE | UPSERT, 120, "paimon-keyed-overwrite+3.0s"},
    {"iceberg", APPEND, 120, "iceberg-v2+2"},
    {"iceberg", APPEND, 203, "iceberg-v2+2"},
    {"iceberg-overwrite", OVERWRITE, 120, "iceberg-overwrite+2"},
    {"iceberg-overwrite", OVERWRITE, 203, "iceberg-overwrite+2"},
    {"iceberg-upsert", UPSERT, 120, "iceberg-upsert+3.0s"},
    {"hive", APPEND, 120, "hive-into+2.0s"},
    {"sql-filesystem", APPEND, 120, "kafka-source+2.0s"},
};

// What keeps an output from being tested.
enum gap {
    GAP_JOB,
    GAP_SOURCE,
    GAP_SINK,
    GAP_WRITE_MODE,
    GAP_EDGES,
    GAP_VERSION,
    GAP_MODE,
    GAP_MAIN,
    GAP_RUN,
    GAP_RECOVERY,
    GAP_COUNT
};

static const struct {
    const char *name;
    const char *unseen; // what Recoup cannot see; NULL if the gap is of another kind
} gaps[GAP_COUNT] = {
    [GAP_JOB] = {"job", "the job"},
    [GAP_SOURCE] = {"source", "a source"},
    [GAP_SINK] = {"sink", "the sink"},
    [GAP_WRITE_MODE] = {"write-mode", "the write mode"},
    [GAP_EDGES] = {"forward-edges", "the edges"},
    [GAP_VERSION] = {"version", "Flink's version"},
    [GAP_MODE] = {"deployment-mode", "the deployment mode"},
    [GAP_MAIN] = {"main", "main()"},
    [GAP_RUN] = {"real-run", NULL},
    [GAP_RECOVERY] = {"job-recovery", NULL},
};

enum state { CAN_BE_WRONG, TESTED, NOT_TESTED };

struct verdict {
    enum state state;
    struct {
        const char *rule;
        enum hazard_damage damage;
    } issues[ISSUES_MAX];
    uint32_t n_issues;
    bool lacks[GAP_COUNT];
    bool rests_on[COUNT(tested_sinks)];
    unsigned version;
    const char *unknown_tables; // that a script reads; or NULL
};

// --- the decision --------------------------------------------------------------------------------

// A suppression accepts a risk, but does not remove it.
static void find_issues(const struct hazard_context *context, struct verdict *verdict)
{
    for (uint32_t i = 0, n = hazard_count(); i < n && verdict->n_issues < ISSUES_MAX; i++) {
        const struct hazard *hazard = hazard_at(i);
        struct hazard_finding finding;
        if (hazard->impact == HAZARD_WRONG_OUTPUT && hazard_test(context, hazard, &finding) &&
            finding.severity != HAZARD_NOTE && finding.damage != HAZARD_DAMAGE_NONE) {
            verdict->issues[verdict->n_issues].rule = hazard->name;
            verdict->issues[verdict->n_issues++].damage = finding.damage;
        }
    }
}

// Without `sink`, the connector's first row counts, which has its usual write mode.
static void find_run(const struct scenario_connector *connector, const struct config_sink *sink,
                     struct verdict *verdict)
{
    unsigned mode = APPEND;
    if (sink != NULL) {
        mode |= sink->overwrites ? OVERWRITE : 0;
        mode |= sink->upserts ? UPSERT : 0;
        mode |= sink->compacts ? COMPACT : 0;
    }
    for (size_t i = 0; i < COUNT(tested_sinks); i++) {
        const struct tested_sink *tested = &tested_sinks[i];
        if (strcmp(tested->connector, connector->name) == 0 &&
            tested->version == verdict->version && (sink == NULL || tested->mode == mode)) {
            verdict->rests_on[i] = true;
            return;
        }
    }
    verdict->lacks[GAP_RUN] = true;
}

static void judge_sinks(const struct hazard_context *context, struct verdict *verdict)
{
    const struct hazard_job *job = &context->job;
    const struct config_sink *sinks = hazard_script(context)->sinks;
    for (const struct config_sink *at = sinks; at != NULL; at = at->next) {
        if (at->connector == NULL) {
            verdict->lacks[GAP_SINK] = true;
        } else {
            find_run(config_sink_connector(context->config, at), at, verdict);
        }
    }
    for (uint32_t i = 0; i < scenario_connectors_count(); i++) {
        if (hazard_job_has_sink(job, scenario_connectors_at(i))) {
            find_run(scenario_connectors_at(i), NULL, verdict);
        }
    }
    if (sinks == NULL && job->is_known) {
        verdict->lacks[GAP_SINK] = hazard_job_has(job, JOB_UNKNOWN_SINK) || job->sinks == 0;
        verdict->lacks[GAP_WRITE_MODE] |=
            !verdict->lacks[GAP_SINK] && hazard_job_has(job, JOB_UNKNOWN_WRITE_MODE);
    }
}

static void find_gaps(const struct hazard_context *context, struct verdict *verdict)
{
    struct hazard_check check = {.context = context};
    const struct hazard_job *job = &context->job;
    const struct config_script *script = hazard_script(context);
    bool is_sql = script->sinks != NULL;
    bool is_application = context->config->mode == CONFIG_MODE_APPLICATION;
    bool *lacks = verdict->lacks;
    verdict->version = hazard_version(&check);
    verdict->unknown_tables = script->unknown.count > 0 ? script->unknown.names : NULL;
    lacks[GAP_JOB] = !job->is_known;
    lacks[GAP_SOURCE] = hazard_applies(context, hazard_find("INPUT-TWICE")) ||
                        (script->sources == NULL && (hazard_job_has(job, JOB_UNKNOWN_SOURCE) ||
                                                     hazard_job_has(job, JOB_OTHER_SOURCE)));
    lacks[GAP_EDGES] =
        !is_sql && hazard_job_has(job, JOB_UNKNOWN_EDGES) && hazard_decides_parallelism(&check);
    lacks[GAP_VERSION] = context->config->version[0] == '\0' &&
                         (context->scenario == NULL || context->scenario->lacks_profile);
    lacks[GAP_MODE] = hazard_main_mode(context) == CONFIG_MODE_UNKNOWN;
    lacks[GAP_MAIN] = hazard_main_mode(context) == CONFIG_MODE_APPLICATION && !is_sql;
    // Each job of a script can have other options, of which only the last are known.
    lacks[GAP_WRITE_MODE] =
        script->hides_writes || script->second_job_line != 0 ||
        (hazard_file(context) != NULL && config_missing(hazard_file(context)) != NULL);
    lacks[GAP_RUN] = is_application ||
                     hazard_value_is(&check, "execution.runtime-mode", "streaming") ||
                     hazard_job_has(job, JOB_CACHE) || hazard_is_hybrid(&check);
    lacks[GAP_RECOVERY] = !hazard_recovers(&check);
    judge_sinks(context, verdict);
}

static struct verdict judge(const struct hazard_context *context, const struct hazard_report *plan)
{
    // A study whose scenario is gone has no context.
    struct hazard_context fixed =
        context->config != NULL ? *context : hazard_context_of_config(NULL);
    struct verdict verdict = {.state = TESTED};
    fixed.applied = plan;
    find_issues(&fixed, &verdict);
    find_gaps(&fixed, &verdict);
    for (enum gap gap = 0; gap < GAP_COUNT; gap++) {
        verdict.state = verdict.lacks[gap] ? NOT_TESTED : verdict.state;
    }
    verdict.state = verdict.n_issues > 0 ? CAN_BE_WRONG : verdict.state;
    return verdict;
}

bool hazard_plan_needs_verdict(const struct hazard_context *context,
                               const struct hazard_report *plan)
{
    if (plan->n_findings == 0) {
        return false;
    }
    struct hazard_context fixed = *context;
    fixed.applied = plan;
    struct hazard_check before = {.context = context};
    struct hazard_check after = {.context = &fixed};
    if (hazard_plan_option(plan, KEY_RECOVERY) != NULL) {
        return hazard_value(&after, KEY_RECOVERY).number != 0;
    }
    return (hazard_recovers(&after) && !hazard_recovers(&before)) ||
           hazard_value(&after, KEY_MIN_PAUSE).number < hazard_value(&before, KEY_MIN_PAUSE).number;
}

// --- text and JSON -------------------------------------------------------------------------------

// Returns whether there are such issues.
static bool describe_issues(const struct verdict *verdict, enum hazard_damage damage,
                            const char *lead, struct results_text *text)
{
    bool is_open = false;
    for (uint32_t i = 0; i < verdict->n_issues; i++) {
        if (verdict->issues[i].damage == damage) {
            results_text_format(text, "%s%s", is_open ? ", " : lead, verdict->issues[i].rule);
            is_open = true;
        }
    }
    results_text_add(text, is_open ? ")" : "");
    return is_open;
}

static void describe_gaps(const struct verdict *verdict, struct results_text *text)
{
    enum gap unseen[GAP_COUNT];
    uint32_t n = 0;
    for (enum gap gap = 0; gap < GAP_COUNT; gap++) {
        if (verdict->lacks[gap] && gaps[gap].unseen != NULL) {
            unseen[n++] = gap;
        }
    }
    for (uint32_t i = 0; i < n; i++) {
        results_text_add(text, i == 0 ? "Recoup cannot see " : i + 1 < n ? ", " : " or ");
        results_text_add(text, gaps[unseen[i]].unseen);
        if (unseen[i] == GAP_SOURCE && verdict->unknown_tables != NULL) {
            results_text_format(text, " (%s)", verdict->unknown_tables);
        }
    }
    if (n == 0) {
        results_text_add(text, verdict->lacks[GAP_RECOVERY]
                                   ? "job recovery is off"
                                   : "no stored run on Flink has this sink, write mode, deployment "
                                     "mode and version");
    }
}

static void describe(const struct verdict *verdict, struct results_text *text)
{
    if (verdict->state == TESTED) {
        results_text_format(text,
                            "The output is tested: such a job had right rows after one crash on "
                            "Flink %u.%u.",
                            verdict->version / 100, verdict->version % 100);
        return;
    }
    if (verdict->state == CAN_BE_WRONG) {
        results_text_add(text, "The output can be wrong");
        bool has_first =
            describe_issues(verdict, HAZARD_DAMAGE_BY_RECOVERY, " because of job recovery (", text);
        (void)describe_issues(verdict, HAZARD_DAMAGE_BY_RERUN,
                              has_first ? ", and after any rerun ("
                                        : " after any rerun, also without job recovery (",
                              text);
    } else {
        results_text_add(text, "The output is not tested: ");
        describe_gaps(verdict, text);
    }
    results_text_char(text, '.');
    if (verdict->lacks[GAP_MAIN] || verdict->lacks[GAP_MODE]) {
        results_text_add(text, " An application's main() must be repeatable (MAIN-AGAIN).");
    } else if (verdict->state == NOT_TESTED && !verdict->lacks[GAP_RECOVERY]) {
        results_text_add(text, " Test it with recoup advise --drill.");
    }
}

void hazard_describe_verdict(const struct hazard_context *context, const struct hazard_report *plan,
                             struct results_text *text)
{
    const struct verdict verdict = judge(context, plan);
    describe(&verdict, text);
}

void hazard_print_verdict(const struct hazard_context *context, const struct hazard_report *plan,
                          struct results_page *page)
{
    struct results_text text = {0};
    if (hazard_plan_needs_verdict(context, plan)) {
        hazard_describe_verdict(context, plan, &text);
        results_page_line(page);
        results_page_paragraph(page, "", 0, RESULTS_PLAIN, &text);
    }
}

void hazard_verdict_json(const struct hazard_context *context, const struct hazard_report *plan,
                         struct results_json *json)
{
    static const char *const states[] = {"can-be-wrong", "tested", "not-tested"};
    const struct verdict verdict = judge(context, plan);
    struct results_text sentence = {0};
    describe(&verdict, &sentence);
    results_json_put_object(json, "output");
    results_json_put_string(json, "verdict", states[verdict.state]);
    results_json_put_string(json, "sentence", results_text_string(&sentence));
    results_text_release(&sentence);
    results_json_put_array(json, "issues");
    for (uint32_t i = 0; i < verdict.n_issues; i++) {
        bool needs_recovery = verdict.issues[i].damage == HAZARD_DAMAGE_BY_RECOVERY;
        results_json_object(json);
        results_json_put_string(json, "rule", verdict.issues[i].rule);
        results_json_put_string(json, "cause", needs_recovery ? "job-recovery" : "any-rerun");
        results_json_end_object(json);
    }
    results_json_end_array(json);
    results_json_put_array(json, "missing");
    for (enum gap gap = 0; gap < GAP_COUNT; gap++) {
        if (verdict.lacks[gap]) {
            results_json_string(json, gaps[gap].name);
        }
    }
    results_json_end_array(json);
    results_json_put_array(json, "records");
    for (size_t i = 0; verdict.state == TESTED && i < COUNT(tested_sinks); i++) {
        if (verdict.rests_on[i]) {
            results_json_string(json, tested_sinks[i].run);
        }
    }
    results_json_end_array(json);
    results_json_end_object(json);
}
