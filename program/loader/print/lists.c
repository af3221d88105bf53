// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup list storage|presets|faults|metrics`, as text and JSON.
#include <inttypes.h>
#include <string.h>

#include "loader/metrics.h"
#include "loader/print/print.h"
#include "loader/storage_profiles.h"
#include "loader/vocabulary.h"

#define OPERATIONS "mkdir|list|create|append|flush|sync|close|read|remove"

static void json_pair(FILE *out, const char *before, const char *name, const char *value)
{
    fprintf(out, "%s\"%s\":", before, name);
    scenario_print_json_text(out, value);
}

static const char *bandwidth_text(struct scenario_loader *loader,
                                  const struct scenario_storage_profile *profile)
{
    char text[SCENARIO_UNITS_TEXT];
    if (profile->storage.bandwidth == 0) {
        return "unlimited";
    }
    scenario_units_size_text((int64_t)profile->storage.bandwidth, text);
    return scenario_print(&loader->memory, "%s/s", text);
}

static const char *durable_text(struct scenario_loader *loader,
                                const struct scenario_storage_profile *profile)
{
    return scenario_choice_text(loader, "flush|sync|close",
                                model_durable_at_index(profile->storage.durable_at));
}

// --- storage -------------------------------------------------------------------------------------

static void storage_text(struct scenario_loader *loader, FILE *out)
{
    for (int k = 0; k < MODEL_STORAGE_KINDS; k++) {
        const struct scenario_storage_profile *profile =
            scenario_storage_profile((enum model_storage_kind)k);
        fprintf(out, "%s%s: %s\n  durable at %s, bandwidth %s, prices: %s\n", k == 0 ? "" : "\n",
                profile->name, profile->about, durable_text(loader, profile),
                bandwidth_text(loader, profile), profile->price_source);
        for (uint32_t op = 0; op < MODEL_STORAGE_OPS; op++) {
            fprintf(out, "  %-7s %s, %" PRIu64 " nano-usd (%s)\n",
                    scenario_choice_text(loader, OPERATIONS, op),
                    scenario_law_text(loader, &profile->storage.latency[op], SCENARIO_LAW_NS),
                    profile->storage.price_nanousd[op], profile->source[op]);
        }
    }
}

static void storage_json(struct scenario_loader *loader, FILE *out)
{
    fputs("[", out);
    for (int k = 0; k < MODEL_STORAGE_KINDS; k++) {
        const struct scenario_storage_profile *profile =
            scenario_storage_profile((enum model_storage_kind)k);
        json_pair(out, k == 0 ? "\n{" : ",\n{", "name", profile->name);
        json_pair(out, ",", "about", profile->about);
        json_pair(out, ",", "durable_at", durable_text(loader, profile));
        json_pair(out, ",", "bandwidth", bandwidth_text(loader, profile));
        json_pair(out, ",", "price_source", profile->price_source);
        fputs(",\"operations\":[", out);
        for (uint32_t op = 0; op < MODEL_STORAGE_OPS; op++) {
            json_pair(out, op == 0 ? "{" : ",{", "name",
                      scenario_choice_text(loader, OPERATIONS, op));
            json_pair(out, ",", "latency",
                      scenario_law_text(loader, &profile->storage.latency[op], SCENARIO_LAW_NS));
            fprintf(out, ",\"price_nanousd\":%" PRIu64, profile->storage.price_nanousd[op]);
            json_pair(out, ",", "source", profile->source[op]);
            fputs("}", out);
        }
        fputs("]}", out);
    }
    fputs("]\n", out);
}

int scenario_list_storage(FILE *out, enum scenario_format format)
{
    return scenario_print_with(out, format == SCENARIO_FORMAT_JSON ? storage_json : storage_text);
}

// --- presets -------------------------------------------------------------------------------------

static void presets_text(struct scenario_loader *loader, FILE *out)
{
    const char *last = "";
    (void)loader;
    for (uint32_t i = 0; i < scenario_preset_rows_count(); i++) {
        const struct scenario_preset_row *row = scenario_preset_rows_at(i);
        if (strcmp(row->preset, last) != 0) {
            fprintf(out, "%s%s\n", i == 0 ? "" : "\n", row->preset);
        }
        last = row->preset;
        fprintf(out, "  %s: %s (%s)\n", row->path, row->text, row->source);
    }
}

static void presets_json(struct scenario_loader *loader, FILE *out)
{
    (void)loader;
    fputs("[", out);
    for (uint32_t i = 0; i < scenario_preset_rows_count(); i++) {
        const struct scenario_preset_row *row = scenario_preset_rows_at(i);
        json_pair(out, i == 0 ? "\n{" : ",\n{", "preset", row->preset);
        json_pair(out, ",", "path", row->path);
        json_pair(out, ",", "value", row->text);
        json_pair(out, ",", "source", row->source);
        fprintf(out, ",\"assumed\":%s}", row->assumed ? "true" : "false");
    }
    fputs("]\n", out);
}

int scenario_list_presets(FILE *out, enum scenario_format format)
{
    return scenario_print_with(out, format == SCENARIO_FORMAT_JSON ? presets_json : presets_text);
}

// --- faults --------------------------------------------------------------------------------------

static const struct {
    const char *form, *meaning;
} fault_forms[] = {
    {"{at: 95 s, kill: jobmanager}", "A JobManager crash at a fixed or random time."},
    {"{at: 50%, terminate: jobmanager, grace: 30 s}",
     "SIGTERM at a share of the fault-free duration, and SIGKILL after the grace period."},
    {"{at: 50%, drain: jobmanager, grace: 30 s, workers: 1}",
     "The JobManager and one TaskManager on its node get SIGTERM at the same time."},
    {"{at: 50%, node-loss: jobmanager, workers: 2}",
     "The JobManager's node fails, with two TaskManagers on it."},
    {"{on: store.sync, nth: 3, power-loss: jobmanager, workers: 0}",
     "The JobManager's node loses power. On posix and nfs storage, writes that are not yet durable "
     "are lost or torn."},
    {"{at: 50%, freeze: taskmanager, for: 20 s}",
     "A TaskManager, the JobManager, the storage or the NameNode does nothing for a while."},
    {"{at: 50%, partition: jobmanager, for: 2 min}",
     "The JobManager is cut off from the cluster, but still reaches the storage."},
    {"{at: 50%, slow: storage, factor: 10, for: 5 min}", "Storage operations take longer."},
    {"{at: 50%, restart: zookeeper, for: 20 s}",
     "ZooKeeper closes all connections. `restart: job` restarts all subtasks instead."},
    {"{when: {stage: join, finished: 50%}, kill: jobmanager}",
     "A crash when that share of a stage's subtasks has finished."},
    {"{every: {exponential: {mean: 1 h}}, kill: taskmanager, target: random}",
     "Repeated crashes of a random TaskManager, of each one independently, or of a given one. "
     "count limits their number."},
    {"{on: store.flush, nth: 3, moment: mid, kill: jobmanager}",
     "A crash before, during or after the n-th storage operation of a type."},
    {"{on: store.append, nth: 3, fail: EIO, count: 2}",
     "Storage operations fail from the n-th on, with EIO, ENOSPC, EACCES or ETIMEDOUT. count may "
     "be all."},
};
#define FAULT_FORMS (sizeof(fault_forms) / sizeof(fault_forms[0]))

static void faults_text(struct scenario_loader *loader, FILE *out)
{
    (void)loader;
    for (size_t i = 0; i < FAULT_FORMS; i++) {
        fprintf(out, "%s\n    %s\n", fault_forms[i].form, fault_forms[i].meaning);
    }
}

static void faults_json(struct scenario_loader *loader, FILE *out)
{
    (void)loader;
    fputs("[", out);
    for (size_t i = 0; i < FAULT_FORMS; i++) {
        json_pair(out, i == 0 ? "\n{" : ",\n{", "form", fault_forms[i].form);
        json_pair(out, ",", "meaning", fault_forms[i].meaning);
        fputs("}", out);
    }
    fputs("]\n", out);
}

int scenario_list_faults(FILE *out, enum scenario_format format)
{
    return scenario_print_with(out, format == SCENARIO_FORMAT_JSON ? faults_json : faults_text);
}

// --- metrics -------------------------------------------------------------------------------------

static void metrics_text(struct scenario_loader *loader, FILE *out)
{
    (void)loader;
    for (uint32_t i = 0; i < MODEL_METRIC_NAMED_COUNT; i++) {
        const struct model_metric *metric = model_metric(i);
        bool is_rated = metric->better[0] != '\0';
        const char *lead = " Also: ";
        fprintf(out, "%s (%s%s%s%s): %s", metric->name, metric->unit, is_rated ? ", " : "",
                metric->better, is_rated ? " is better" : "", metric->definition);
        const struct scenario_short_name *row;
        for (uint32_t k = 0; (row = scenario_short_name_at(k)) != NULL; k++) {
            if (strcmp(row->full, metric->name) == 0) {
                fprintf(out, "%s%s", lead, row->name);
                lead = ", ";
            }
        }
        fputs(lead[0] == ',' ? ".\n" : "\n", out);
    }
}

static void metrics_json(struct scenario_loader *loader, FILE *out)
{
    (void)loader;
    fputs("[", out);
    for (uint32_t i = 0; i < MODEL_METRIC_NAMED_COUNT; i++) {
        const struct model_metric *metric = model_metric(i);
        json_pair(out, i == 0 ? "\n{" : ",\n{", "name", metric->name);
        json_pair(out, ",", "column", metric->column);
        json_pair(out, ",", "unit", metric->unit);
        json_pair(out, ",", "better", metric->better);
        json_pair(out, ",", "definition", metric->definition);
        fputs("}", out);
    }
    fputs("]\n", out);
}

int scenario_list_metrics(FILE *out, enum scenario_format format)
{
    return scenario_print_with(out, format == SCENARIO_FORMAT_JSON ? metrics_json : metrics_text);
}
