// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "import/write.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "import/flink_setup.h"
#include "import/law.h"
#include "import/read.h"
#include "import/speculation.h"
#include "loader/reading.h"
#include "loader/scenario.h"
#include "sim/time_units.h"
#include "util/allocate.h"
#include "util/units.h"

// Fitted to real runs (validation/experiments.md).
#define VARIATION "8%"
// No record shows when a subtask had read its inputs.
#define SORTED_READING "50%"
#define STAGE_LISTED_MIN 4u

struct writer {
    struct util_text *text;
    const struct import_job *job;
    const struct import_shape *shape;
    const char *name;
    const struct import_simulated *simulated;
    struct import_assumed *assumed;
    uint32_t commented; // the line that has a comment already
    uint32_t told;      // the line that this comment refers to; 0: none
    uint32_t line; // that is being written, once counted
    size_t counted;
};

// A name as YAML takes it for text: null, yes, 1e3 and - mean something else without quotes.
static void put_name(struct util_text *text, const char *name)
{
    static const char *const words[] = {"null", "true", "false", "yes", "no", "on",
                                        "off",  "y",    "n"};
    bool plain = isalpha((unsigned char)name[0]) != 0;

    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        plain = plain && strcasecmp(name, words[i]) != 0;
    }
    util_text_format(text, plain ? "%s" : "'%s'", name);
}

static uint32_t line_now(struct writer *w)
{
    for (; w->counted < w->text->size; w->counted++) {
        w->line += w->text->data[w->counted] == '\n' ? 1 : 0;
    }
    return w->line;
}

// The end of a line that holds an assumption: what it is and what it matters, or where that stands.
static void assume(struct writer *w, enum import_assumption assumption)
{
    struct import_assumed *a = &w->assumed[assumption];
    char effect[UTIL_UNITS_SIZE];
    uint32_t line = line_now(w);
    bool told = a->made && a->line != line;

    if (told && w->commented == line && w->told == a->line) {
        return;
    }
    util_text_add(w->text, w->commented == line ? "; assumed" : "  # assumed");
    w->commented = line;
    w->told = told ? a->line : 0;
    if (told) {
        util_text_format(w->text, " as in line %" PRIu32, a->line);
        return;
    }
    a->made = true;
    a->line = line;
    util_text_format(w->text, ": %s", import_assumption_text(assumption));
    if (assumption == IMPORT_ASSUMES_SPLITS) {
        util_text_format(w->text, "; %s", import_assumption_risk(assumption));
    } else if (a->weighed && llabs(a->effect_ns) < import_telling_ns(w->simulated)) {
        util_text_add(w->text, "; has little effect");
    } else if (a->weighed) {
        util_text_format(w->text, "; if not, a crash delays the job by up to %s %s",
                         util_duration(effect, llabs(a->effect_ns)),
                         a->effect_ns < 0 ? "less" : "more");
    }
}

// Whether the values of a stage's tasks are all the same.
static bool is_even(const struct import_job *job, const struct import_stage *stage,
                    enum import_unit unit)
{
    const struct import_task *tasks = &job->tasks[stage->first];

    for (uint32_t i = 1; i < stage->count; i++) {
        if (unit == IMPORT_NS ? tasks[i].duration_ns != tasks[0].duration_ns
                              : tasks[i].output_bytes != tasks[0].output_bytes) {
            return false;
        }
    }
    return true;
}

// A stage's share of the values that fit into the file.
static uint32_t list_limit(const struct import_job *job, const struct import_stage *stage)
{
    uint64_t share = (uint64_t)IMPORT_LISTED_MAX * stage->count / job->n_tasks;

    return share > STAGE_LISTED_MIN ? (uint32_t)share : STAGE_LISTED_MIN;
}

static void put_law(struct writer *w, const struct import_stage *stage, enum import_unit unit)
{
    const struct import_task *tasks = &w->job->tasks[stage->first];
    struct import_ranked *values;

    if (w->job->exact && !is_even(w->job, stage, unit)) {
        util_text_format(w->text, "{trace: %s.csv, column: %s_%s}", w->name, stage->name,
                         unit == IMPORT_NS ? "ns" : "bytes");
        return;
    }
    values = util_calloc(stage->count, sizeof *values);
    for (uint32_t i = 0; i < stage->count; i++) {
        values[i].key = unit == IMPORT_NS ? tasks[i].duration_ns : tasks[i].output_bytes;
        values[i].order = i;
    }
    import_law(w->text, values, stage->count, list_limit(w->job, stage), unit);
    free(values);
}

static void put_inputs(struct writer *w, uint32_t stage)
{
    const struct import_shape *shape = w->shape;

    if (shape->first_input[stage] == shape->first_input[stage + 1]) {
        return;
    }
    util_text_add(w->text, "      inputs:\n");
    for (uint32_t i = shape->first_input[stage]; i < shape->first_input[stage + 1]; i++) {
        const struct import_edge *edge = &w->job->edges[shape->inputs[i]];

        util_text_add(w->text, "        - {from: ");
        put_name(w->text, w->job->stages[edge->from].name);
        util_text_format(w->text, ", exchange: %s", edge->pointwise ? "pointwise" : "all-to-all");
        if (edge->output != 0) {
            util_text_format(w->text, ", output: %" PRIu32, edge->output);
        }
        util_text_add(w->text, edge->is_also_pointwise ? ", also-pointwise: true}" : "}");
        if (edge->is_assumed) {
            assume(w, IMPORT_ASSUMES_EDGES);
        }
        util_text_char(w->text, '\n');
    }
}

// Flink gives a source no more subtasks than it has splits. So a source that is narrower than
// another has one split per subtask, and --splits applies to the widest ones.
static uint32_t count_splits(const struct import_job *job, const struct import_stage *stage)
{
    for (uint32_t i = 0; stage->is_auto && i < job->n_stages; i++) {
        const struct import_stage *other = &job->stages[i];

        if (other->reads_files && other->is_auto && other->count > stage->count) {
            return stage->count;
        }
    }
    return job->splits != 0 ? job->splits : stage->count;
}

static void put_source(struct writer *w, const struct import_stage *stage)
{
    const struct scenario_connector *connector = import_stage_source(stage);

    util_text_format(w->text, "      source:\n        %s: %s",
                     connector != NULL ? "connector" : "batch-snapshot",
                     connector != NULL ? connector->name : "false");
    assume(w, import_source_assumption(stage));
    // Its splits are never logged.
    if (import_source_assumption(stage) == IMPORT_ASSUMES_INPUT_FORMAT) {
        util_text_char(w->text, '\n');
        return;
    }
    if (w->job->splits_known || w->job->splits != 0) {
        util_text_format(w->text, "\n        splits: %" PRIu32, count_splits(w->job, stage));
    } else {
        util_text_add(w->text, "\n        splits-unknown: true");
        assume(w, IMPORT_ASSUMES_SPLITS);
    }
    util_text_char(w->text, '\n');
    if (w->job->split_bytes != 0 && connector == scenario_connectors_find(SCENARIO_FILESYSTEM)) {
        util_text_format(w->text, "        split-state: %" PRIu32 " b\n", w->job->split_bytes);
    }
    if (stage->is_pruned) {
        util_text_add(w->text, "        pruned: true # add filter-keeps, such as 10%\n");
    }
    // The recorded times of Flink's subtasks already show which of them pulled the splits.
    if (import_job_is_flink(w->job) || w->job->splits != 0) {
        util_text_add(w->text, "        assignment: fixed\n");
    }
}

// An archive does not show the write mode.
static const char *sink_comment(const struct scenario_connector *sink)
{
    if (sink->commit == SCENARIO_COMMIT_APPENDS) {
        return "  # assumed: it appends; or iceberg-overwrite, iceberg-upsert";
    }
    if (scenario_connector_commits_once(sink)) {
        return "  # assumed: it appends; or add write-mode";
    }
    return sink == scenario_connectors_find("jdbc") ? "  # assumed: it appends; or jdbc-upsert"
                                                    : "";
}

static void put_sink(struct writer *w, const struct import_stage *stage)
{
    if (stage->sink != NULL) {
        util_text_format(w->text, "      sink: %s%s\n", stage->sink->name,
                         sink_comment(stage->sink));
    }
    if (stage->commits) {
        util_text_add(w->text, "      commits: true");
        if (stage->is_sink_unknown) {
            assume(w, IMPORT_ASSUMES_UNKNOWN_SINK);
        }
        util_text_char(w->text, '\n');
    }
}

static bool has_small_inputs(const struct writer *w, uint32_t index)
{
    const struct import_job *job = w->job;
    struct scenario_input_size size = {0};

    for (uint32_t i = w->shape->first_input[index]; i < w->shape->first_input[index + 1]; i++) {
        const struct import_edge *edge = &job->edges[w->shape->inputs[i]];
        const struct import_stage *producer = &job->stages[edge->from];
        double bytes = 0;

        for (uint32_t k = 0; k < producer->count; k++) {
            bytes += (double)job->tasks[producer->first + k].output_bytes;
        }
        scenario_input_size_add(&size, bytes, producer->count, job->stages[index].count,
                                edge->pointwise);
    }
    return scenario_input_is_small(&size);
}

static void put_stage(struct writer *w, uint32_t index)
{
    const struct import_stage *stage = &w->job->stages[index];

    util_text_add(w->text, "    - name: ");
    put_name(w->text, stage->name);
    if (stage->vertex[0] != '\0') {
        util_text_format(w->text, "  # vertex %s", stage->vertex);
    }
    if (stage->is_auto) {
        util_text_add(w->text, "\n      parallelism: auto");
        assume(w, IMPORT_ASSUMES_AUTO);
    }
    util_text_format(w->text, "\n      %s: %" PRIu32 "\n",
                     stage->is_auto ? "recorded-parallelism" : "parallelism", stage->count);
    util_text_add(w->text, stage->is_forward ? "      forward: true\n" : "");
    if (stage->is_forward && stage->max_parallelism >= stage->count) {
        util_text_format(w->text, "      max-parallelism: %" PRIu32 "\n", stage->max_parallelism);
    }
    put_sink(w, stage);
    if (stage->adaptive_join) {
        util_text_add(w->text, "      adaptive-join: true\n");
    }
    if (stage->reads_files) {
        put_source(w, stage);
    }
    put_inputs(w, index);
    if (stage->sorts_inputs && !has_small_inputs(w, index)) {
        util_text_add(w->text, "      reading: " SORTED_READING);
        assume(w, IMPORT_ASSUMES_READING);
        util_text_char(w->text, '\n');
    }
    if (stage->is_sql_sort && !has_small_inputs(w, index)) {
        util_text_add(w->text, "      notices-loss-late: true\n");
    }
    util_text_add(w->text, stage->is_skewed ? "      skewed: true\n" : "");
    util_text_add(w->text, "      duration: ");
    put_law(w, stage, IMPORT_NS);
    if (w->job->even) {
        assume(w, IMPORT_ASSUMES_EVEN);
    }
    if (!w->job->exact && !is_even(w->job, stage, IMPORT_NS)) {
        util_text_add(w->text, "\n      variation: " VARIATION);
    }
    if (stage->variation_percent > 0) {
        util_text_format(w->text, "\n      run-variation: %" PRIu32 "%%", stage->variation_percent);
    }
    util_text_add(w->text, "\n      output: ");
    put_law(w, stage, IMPORT_BYTES);
    util_text_char(w->text, '\n');
}

static void put_config(struct writer *w)
{
    const struct import_flink *flink = &w->job->flink;

    util_text_format(w->text, "profile: flink-%s\n", import_flink_profile(flink));
    if (flink->release[0] != '\0' && strcmp(flink->version, import_flink_profile(flink)) == 0) {
        util_text_format(w->text, FLINK_RELEASE_KEY ": %s\n", flink->release);
    }
    if (flink->preset != NULL) {
        util_text_format(w->text, "preset: %s  # from the cluster's options\n", flink->preset);
    }
    if (w->job->config_file != NULL) {
        util_text_format(w->text, "config-file: %s\n", w->job->config_file);
        return;
    }
    if (flink->options.size > 0 && !flink->is_rejected) {
        util_text_format(w->text, "config:  # from the %s\n",
                         flink->is_from_url ? "cluster" : "archive");
        util_text_bytes(w->text, flink->options.data, flink->options.size);
        return;
    }
    util_text_add(w->text, "config:  # add your Flink options here\n"
                           "  execution.batch.job-recovery.enabled: true");
    assume(w, IMPORT_ASSUMES_RECOVERY);
    util_text_char(w->text, '\n');
    for (size_t i = 0; i < flink->options.size; i++) {
        util_text_add(w->text, i == 0 || flink->options.data[i - 1] == '\n' ? "#" : "");
        util_text_char(w->text, flink->options.data[i]);
    }
}

// A record shows this only if Flink was free to choose the parallelism, and chose none.
static bool shows_fixed_parallelism(const struct import_job *job)
{
    bool is_shown = import_job_is_flink(job) && !job->flink.has_fixed_parallelism &&
                    !job->pipelined && !job->is_dataset;

    for (uint32_t i = 0; i < job->n_stages; i++) {
        is_shown = is_shown && !job->stages[i].is_auto;
    }
    return is_shown;
}

static void put_head(struct writer *w)
{
    const struct import_simulated *simulated = w->simulated;
    char recorded[UTIL_UNITS_SIZE];
    char simulation[UTIL_UNITS_SIZE];

    util_text_format(w->text, SCENARIO_IMPORT_MARK "%s.\n", import_kind_text(w->job->kind));
    if (simulated->makespan_ns > 0 && w->shape->makespan_ns > 0) {
        util_text_format(w->text, "# Recorded: %s. Simulated without %s: %s.\n",
                         util_duration(recorded, w->shape->makespan_ns),
                         w->job->n_slow_workers > 0 ? "the crash" : "faults",
                         util_duration(simulation, simulated->makespan_ns));
    }
    util_text_add(w->text, "version: 1\nname: ");
    put_name(w->text, w->name);
    util_text_add(w->text, "\nabout: What does a JobManager crash cost this recorded job?\n");
    put_config(w);
    util_text_format(w->text, "cluster:\n  workers: %" PRIu32, w->job->workers);
    if (!w->shape->cluster_known) {
        assume(w, IMPORT_ASSUMES_CLUSTER);
    }
    util_text_format(w->text,
                     "\n  slots: %" PRIu32 "\n"
                     "  deploy: 0 s  # included in the durations\n"
                     "job:\n",
                     w->job->slots);
    if (w->shape->publish_ns > 0) {
        util_text_format(w->text, "  publish: %" PRId64 " ms\n", w->shape->publish_ns / NS_PER_MS);
    }
    util_text_add(w->text, shows_fixed_parallelism(w->job) ? "  fixed-parallelism: true\n" : "");
    util_text_add(w->text, w->job->flink.caches_result ? "  caches-result: true\n" : "");
    util_text_add(w->text, w->job->is_dataset ? "  dataset: true\n" : "");
    util_text_add(w->text, w->job->pipelined ? "  pipelined: true\n" : "");
    util_text_add(w->text, "  stages:\n");
}

void import_write_scenario(struct util_text *text, const struct import_job *job,
                           const struct import_shape *shape, const char *name,
                           const struct import_simulated *simulated,
                           struct import_assumed assumed[IMPORT_ASSUMPTIONS])
{
    struct writer w = {.text = text, .job = job, .shape = shape, .name = name,
                       .simulated = simulated, .assumed = assumed, .line = 1};

    for (int i = 0; i < IMPORT_ASSUMPTIONS; i++) {
        assumed[i].made = false;
    }
    put_head(&w);
    for (uint32_t i = 0; i < job->n_stages; i++) {
        put_stage(&w, shape->order[i]);
    }
}

void import_write_ending(struct util_text *text, const struct import_job *job,
                         const struct import_variation *variation)
{
    if (variation->percent > 0) {
        util_text_format(text, "  variation: %" PRIu32 "%%  # of whole runs", variation->percent);
    }
    if (variation->percent > 0 && variation->records > 1) {
        util_text_format(text, ", around the mean of %" PRIu32 " records\n", variation->records);
    } else if (variation->percent > 0) {
        util_text_add(text, "; to measure it, import several runs of the job together\n");
    }
    if (variation->percent > 0) {
        util_text_add(text, "  scheduling-delay: {exponential: {mean: 50 ms}}  # assumed\n");
    }
    util_text_add(text, "faults:\n  - {at: 70%, kill: jobmanager}  # terminate: jobmanager is a "
                        "drain or an upgrade\n");
    for (uint32_t i = 0; i < job->n_slow_workers; i++) {
        util_text_add(text, "  - ");
        import_speculation_put_fault(job, i, text);
        util_text_add(text, "  # as recorded\n");
    }
}

void import_write_table(struct util_text *text, const struct import_job *job,
                        const struct import_shape *shape)
{
    uint32_t rows = 0;

    for (uint32_t row = 0; job->exact && row <= rows; row++) {
        bool first = true;

        for (uint32_t i = 0; i < job->n_stages; i++) {
            const struct import_stage *stage = &job->stages[shape->order[i]];

            for (int unit = IMPORT_NS; unit <= IMPORT_BYTES; unit++) {
                // A stage's subtask takes the row of its index; shorter ones begin again.
                const struct import_task *task =
                    &job->tasks[stage->first + (row == 0 ? 0 : (row - 1) % stage->count)];

                if (is_even(job, stage, (enum import_unit)unit)) {
                    continue;
                }
                rows = stage->count > rows ? stage->count : rows;
                util_text_add(text, first ? "" : ",");
                first = false;
                if (row == 0) {
                    util_text_format(text, "%s_%s", stage->name,
                                     unit == IMPORT_NS ? "ns" : "bytes");
                } else {
                    util_text_i64(text, unit == IMPORT_NS ? task->duration_ns : task->output_bytes);
                }
            }
        }
        util_text_add(text, first ? "" : "\n");
    }
}
