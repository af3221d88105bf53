// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/stored/outline.h"

#include <string.h>

#include "results/database/query.h"
#include "results/recommend/stored/archive.h"
#include "util/names.h"

#define OUTLINE_KIND "outline" // in the table sweep_advice

_Static_assert(JOB_PUBLICATION == 24 && MODEL_HA_FIXED == 3 && SCENARIO_DEFAULT == 5,
               "outlines store these as numbers, so new ones belong at the end");

// --- the job -------------------------------------------------------------------------------------

static int64_t visit_duration(struct archive *a, const char *name, int64_t ns)
{
    return (int64_t)archive_number(a, name, (uint64_t)ns, INT64_MAX);
}

static uint32_t visit_count(struct archive *a, const char *name, uint32_t count)
{
    return archive_u32(a, name, count, UINT32_MAX);
}

static void visit_bytes(struct archive *a, void *item)
{
    uint64_t *bytes = item;
    *bytes = archive_number(a, "bytes", *bytes, INT64_MAX);
}

static void visit_name(struct archive *a, void *item)
{
    const char **name = item;
    *name = archive_text(a, "name", *name);
}

// The bits follow the table of connectors, whose order can change.
static uint64_t visit_sinks(struct archive *a, const struct hazard_job *job)
{
    const char **names = archive_allocate(a, scenario_connectors_count(), sizeof(*names));
    uint32_t count = 0;
    uint64_t sinks = 0;
    for (uint32_t c = 0; c < scenario_connectors_count(); c++) {
        if (hazard_job_has_sink(job, scenario_connectors_at(c))) {
            names[count++] = scenario_connectors_at(c)->name;
        }
    }
    names = archive_array(a, "sinks", (const void *)names, &count, sizeof(*names), visit_name);
    for (uint32_t i = 0; i < count; i++) {
        const struct scenario_connector *connector = scenario_connectors_find(names[i]);
        sinks |= connector != NULL ? UINT64_C(1) << (connector - scenario_connectors_at(0)) : 0;
    }
    return sinks;
}

// A stored scenario has neither connectors nor recorded durations, so it cannot describe its job.
static void visit_job(struct archive *a, void *item)
{
    struct hazard_job *job = item;
    job->is_known = true;
    job->properties = archive_number(a, "properties", job->properties, INT64_MAX);
    job->sinks = visit_sinks(a, job);
    job->min_duration_ns = visit_duration(a, "min_duration_ns", job->min_duration_ns);
    job->max_duration_ns = visit_duration(a, "max_duration_ns", job->max_duration_ns);
    job->fixed_duration_ns = visit_duration(a, "fixed_duration_ns", job->fixed_duration_ns);
    job->restart_ns = visit_duration(a, "restart_ns", job->restart_ns);
    job->reconnect_ns = visit_duration(a, "reconnect_ns", job->reconnect_ns);
    job->exit_notice_ns = visit_duration(a, "exit_notice_ns", job->exit_notice_ns);
    job->session_granted_max_ns = visit_duration(a, "session_max_ns", job->session_granted_max_ns);
    job->flush_ns = visit_duration(a, "flush_ns", job->flush_ns);
    job->auto_parallelism = visit_count(a, "auto_parallelism", job->auto_parallelism);
    job->max_parallelism = visit_count(a, "max_parallelism", job->max_parallelism);
    job->adaptive_stages = visit_count(a, "adaptive_stages", job->adaptive_stages);
    job->slots = visit_count(a, "slots", job->slots);
    job->workers = visit_count(a, "workers", job->workers);
    job->has_fixed_parallelism = archive_bool(a, "fixed_parallelism", job->has_fixed_parallelism);
    job->is_dataset = archive_bool(a, "dataset", job->is_dataset);
    job->is_pipelined = archive_bool(a, "pipelined", job->is_pipelined);
    job->report_bytes = archive_number(a, "report_bytes", job->report_bytes, INT64_MAX);
    uint32_t count = HAZARD_PAUSES;
    const uint64_t *heap =
        archive_array(a, "heap", job->heap_bytes, &count, sizeof(*heap), visit_bytes);
    for (uint32_t i = 0; i < count && i < HAZARD_PAUSES; i++) {
        job->heap_bytes[i] = heap[i];
    }
}

// --- the scenario --------------------------------------------------------------------------------

// No point needs to have the current values, and any other one can differ in these.
static void visit_model(struct archive *a, void *item)
{
    struct model_config *model = item;
    model->options.recovery_enabled = archive_bool(a, "recovery", model->options.recovery_enabled);
    model->ha.kind = archive_u32(a, "ha", model->ha.kind, MODEL_HA_FIXED);
    model->ha.needs_latch_node = archive_bool(a, "latch_node", model->ha.needs_latch_node);
    model->master.standby = archive_bool(a, "standby", model->master.standby);
    model->master.is_pid_1 = archive_bool(a, "pid_1", model->master.is_pid_1);
    model->master.stops_workers = archive_bool(a, "stops_workers", model->master.stops_workers);
    model->master.attempts_max = visit_count(a, "attempts_max", model->master.attempts_max);
    model->master.restart_never = archive_bool(a, "restart_never", model->master.restart_never);
    model->master.replace_never = archive_bool(a, "replace_never", model->master.replace_never);
    if (archive_bool(a, "object_store", model->storage.durable_at == RECOUP_DURABLE_AT_CLOSE)) {
        model->storage.durable_at = RECOUP_DURABLE_AT_CLOSE;
    }
}

static void visit_origin(struct archive *a, void *item)
{
    struct scenario_value *value = item;
    *value =
        (struct scenario_value){.path = archive_text(a, "path", value->path),
                                .value = "",
                                .origin = archive_u32(a, "origin", value->origin, SCENARIO_DEFAULT),
                                .assumed = archive_bool(a, "assumed", value->assumed)};
}

// Notes say which of these values the user has not stated.
static void keep_noted_values(struct archive *a, struct scenario *scenario)
{
    struct scenario_value *kept = archive_allocate(a, scenario->n_values, sizeof(*kept));
    uint32_t count = 0;
    for (uint32_t i = 0; i < scenario->n_values; i++) {
        const char *path = scenario->values[i].path;
        if (strcmp(path, "storage.profile") == 0 ||
            (util_starts_with(path, "job.stages.") && strstr(path, ".source.") != NULL)) {
            kept[count++] = scenario->values[i];
        }
    }
    scenario->values = kept;
    scenario->n_values = count;
}

// Returns whether the scenario has a Flink configuration file.
static bool visit_outline(struct archive *a, struct outline *outline)
{
    struct scenario *s = &outline->scenario;
    s->preset = archive_text(a, "preset", s->preset);
    s->profile = archive_text(a, "profile", s->profile);
    s->lacks_profile = archive_bool(a, "lacks_profile", s->lacks_profile);
    s->values =
        archive_array(a, "values", s->values, &s->n_values, sizeof(*s->values), visit_origin);
    archive_object(a, "model", &s->config, visit_model);
    archive_object(a, "job", &outline->context.job, visit_job);
    archive_object(a, "config", &outline->flink, outline_visit_config);
    return archive_bool(a, "has_file", s->cluster != NULL);
}

int outline_store(struct survey *survey, const struct scenario *scenario)
{
    struct sim_arena arena;
    struct results_text text = {0};
    struct results_json json;
    struct archive archive = {.json = &json, .arena = &arena};
    sim_arena_init(&arena, 0);
    struct outline *outline = archive_allocate(&archive, 1, sizeof(*outline));
    outline->scenario = *scenario;
    outline->flink = *scenario->flink;
    outline->context.job = hazard_job_describe(scenario);
    keep_noted_values(&archive, &outline->scenario);
    results_json_begin(&json, &text);
    (void)visit_outline(&archive, outline);
    results_json_end_object(&json);
    RESULTS_QUERY(&survey->database, "INSERT OR REPLACE INTO sweep_advice VALUES(?, '', ?, ?)",
                  survey->key, OUTLINE_KIND, results_text_string(&text));
    results_text_release(&text);
    sim_arena_release(&arena);
    return survey->database.code;
}

// The last block has the scenario's own options, and the others are those of its file.
static void split_off_cluster(struct outline *outline)
{
    struct config *cluster = &outline->cluster;
    *cluster = outline->flink;
    cluster->n_blocks--;
    cluster->n_settings = 0;
    while (cluster->n_settings < outline->flink.n_settings &&
           cluster->settings[cluster->n_settings].block < cluster->n_blocks) {
        cluster->n_settings++;
    }
    outline->scenario.cluster = cluster;
}

static int restore(struct outline *outline, struct archive *archive)
{
    // Not every stored scenario can be loaded again. Only notes on its stages need it.
    if (outline->stored.context.scenario != NULL) {
        outline->scenario = outline->stored.scenario;
    }
    outline->scenario.path = "the scenario";
    outline->scenario.flink = &outline->flink;
    outline->flink.path = "the Flink configuration";
    const bool has_file = visit_outline(archive, outline);
    if (archive->code != SQLITE_OK || outline->flink.n_blocks == 0) {
        return archive->code != SQLITE_OK ? archive->code : SQLITE_CORRUPT;
    }
    if (has_file) {
        split_off_cluster(outline);
    }
    outline->context.config = &outline->flink;
    outline->context.scenario = &outline->scenario;
    outline->context.config_path = has_file ? outline->flink.path : outline->scenario.path;
    return SQLITE_OK;
}

int outline_read(struct outline *outline, const struct survey *survey, struct sim_arena *arena)
{
    const uint32_t point = survey->current != SURVEY_NONE ? survey->current : 0;
    struct results_statement s;
    results_statement_init(&s, survey->database.connection,
                           "SELECT content FROM sweep_advice WHERE sweep_key = ? AND kind = ?");
    RESULTS_BIND(&s, survey->key, OUTLINE_KIND);
    if (results_statement_row(&s)) {
        struct archive archive = {.connection = survey->database.connection,
                                  .object = results_column_text(s.statement, 0),
                                  .arena = arena};
        s.code = survey_review_init(&outline->stored, survey, &survey->points[point]);
        s.code = s.code == SQLITE_OK ? restore(outline, &archive) : s.code;
    }
    return results_statement_release(&s);
}

void outline_remove_places(struct hazard_fix *fix)
{
    static const struct config_block unseen = {.path = ""};
    uint32_t count = 0;
    for (uint32_t i = 0; i < fix->n_options; i++) {
        struct hazard_option option = fix->options[i];
        struct hazard_option *last = count > 0 ? &fix->options[count - 1] : NULL;
        option.block = option.block != NULL ? &unseen : NULL;
        option.replaces = NULL;
        // The option had one place for each process.
        if (last != NULL && strcmp(last->key, option.key) == 0 &&
            last->is_for_job == option.is_for_job) {
            last->processes |= option.processes;
            last->elsewhere |= option.elsewhere;
        } else {
            fix->options[count++] = option;
        }
    }
    fix->n_options = count;
}

void outline_release(struct outline *outline)
{
    survey_review_release(&outline->stored);
}
