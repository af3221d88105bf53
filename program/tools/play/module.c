// SPDX-License-Identifier: GPL-3.0-or-later
#define _POSIX_C_SOURCE 200809L
#include "tools/play/module.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "experiment/run/copies.h"
#include "experiment/run/diagnosis.h"
#include "experiment/run/loss_causes.h"
#include "experiment/run/result_json.h"
#include "experiment/run/spared.h"
#include "experiment/run/storage_faults.h"
#include "hazards/print.h"
#include "loader/sweep/sweep.h"
#include "models/run.h"
#include "sim/arena.h"
#include "util/allocate.h"
#include "util/json.h"

#define ARENA_BYTES (UINT64_C(1) << 30) // a browser gives a page at most 4 GiB
#define SEEDS 40u
#define SETS_MAX 64u

// What an observer of the run gathers, each as the inside of a JSON array.
struct gathering {
    const struct model_config *config;
    struct util_text attempts;
    struct util_text masters;
    struct util_text phases;
    struct util_text buffer;
    struct util_text strikes;
    struct util_text marks; // of workers
    struct run_copies copies;
};

static void comma(struct util_text *text)
{
    if (text->size > 0) {
        util_text_char(text, ',');
    }
}

// Without printf, which would take a third as long as the simulation.
static void put_numbers(struct util_text *text, const int64_t *numbers, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        comma(text);
        util_text_i64(text, numbers[i]);
    }
}

static uint32_t stage_of(const struct model_config *config, const char *name)
{
    uint32_t stage = 0;

    while (stage < config->n_stages && config->stages[stage].name != name) {
        stage++;
    }
    return stage;
}

static void put_named(struct util_text *text, const char *name, int64_t time_ns,
                      int64_t duration_ns)
{
    struct util_json json;

    comma(text);
    util_json_init(&json, text);
    util_json_array(&json);
    util_json_string(&json, name);
    util_json_i64(&json, time_ns);
    util_json_i64(&json, duration_ns);
    util_json_end_array(&json);
}

// The loader numbers the faults that the user has not named.
static bool is_named(const struct model_fault *fault)
{
    const size_t size = strlen("fault-");

    return strncmp(fault->name, "fault-", size) != 0 ||
           fault->name[size + strspn(fault->name + size, "0123456789")] != '\0';
}

static void put_strike(struct gathering *g, const struct sim_trace_record *record)
{
    struct util_text words = {0};

    util_text_add(&words, "A fault is injected");
    for (uint32_t i = 0; i < g->config->n_faults; i++) {
        const struct model_fault *fault = &g->config->faults[i];

        if (fault->name == record->name) {
            util_text_add(&words, ": ");
            run_describe_fault(g->config, fault, &words);
            if (is_named(fault)) {
                util_text_format(&words, " ('%s')", fault->name);
            }
        }
    }
    put_named(&g->strikes, util_text_string(&words), record->time_ns, 0);
    util_text_release(&words);
}

static void put_storage_effects(struct gathering *g, const struct model_result *result)
{
    struct run_storage_effect effect;

    for (uint32_t i = 0; run_storage_effect_find(g->config, result, &i, &effect); i++) {
        struct util_text words = {0};
        struct model_fault renamed;

        if (effect.fault != NULL && !is_named(effect.fault)) {
            renamed = *effect.fault;
            (void)snprintf(renamed.name, sizeof(renamed.name), "%s", run_fault_kind_name(&renamed));
            effect.fault = &renamed;
        }
        run_storage_effect(g->config, &effect, &words);
        put_named(&g->strikes, util_text_string(&words), effect.hits->at_ns, 0);
        util_text_release(&words);
    }
}

static void gather(void *context, const struct sim_trace_record *record)
{
    struct gathering *g = context;

    run_copies_count(&g->copies, record);
    if (record->track >= MODEL_TRACK_WORKER && record->phase == SIM_TRACE_INSTANT) {
        comma(&g->marks);
        util_text_format(&g->marks, "[\"%s\",%u,%lld,%lld]", record->name,
                         record->track - MODEL_TRACK_WORKER, (long long)record->time_ns,
                         (long long)record->arg_values[0]);
    } else if (record->track >= MODEL_TRACK_WORKER && record->args_count >= 4) {
        const int64_t attempt[] = {record->track - MODEL_TRACK_WORKER,
                                   record->lane,
                                   stage_of(g->config, record->name),
                                   record->arg_values[0],
                                   record->arg_values[1],
                                   record->arg_values[3],
                                   record->time_ns,
                                   record->duration_ns,
                                   run_is_copy(record)};

        put_numbers(&g->attempts, attempt, 9);
    } else if (record->track == MODEL_TRACK_MASTER && record->phase == SIM_TRACE_SPAN) {
        if (record->lane == 0) {
            put_named(&g->phases, record->name, record->time_ns, record->duration_ns);
        } else {
            put_numbers(&g->masters,
                        (int64_t[]){record->lane, record->time_ns, record->duration_ns}, 3);
        }
    } else if (record->track == MODEL_TRACK_STORE && record->phase == SIM_TRACE_COUNTER) {
        put_numbers(&g->buffer, (int64_t[]){record->time_ns, record->arg_values[0]}, 2);
    } else if (record->track == MODEL_TRACK_FAULTS) {
        put_strike(g, record);
    }
}

static void put_raw(struct util_text *out, const char *key, struct util_text *inside)
{
    util_text_format(out, ",\"%s\":[", key);
    util_text_bytes(out, inside->data, inside->size);
    util_text_char(out, ']');
}

static void put_lanes(struct util_text *out, struct gathering *g)
{
    struct util_text names;
    struct util_json json;

    util_text_init(&names);
    util_json_init(&json, &names);
    util_json_array(&json);
    for (uint32_t i = 0; i < g->config->n_stages; i++) {
        util_json_string(&json, g->config->stages[i].name);
    }
    util_json_end_array(&json);
    util_text_format(out, ",\"workers\":%u,\"slots\":%u,\"stages\":", g->config->cluster.workers,
                     g->config->cluster.slots);
    util_text_bytes(out, names.data, names.size);
    util_text_clear(&names);
    util_json_init(&json, &names);
    util_json_array(&json);
    for (uint32_t c = 0; c < MODEL_CAUSE_COUNT; c++) {
        util_json_array(&json);
        util_json_string(&json, model_cause_name((enum model_cause)c));
        util_json_string(&json, run_loss_phrase((enum model_cause)c));
        util_json_end_array(&json);
    }
    util_json_end_array(&json);
    util_text_add(out, ",\"causes\":");
    util_text_bytes(out, names.data, names.size);
    util_text_release(&names);
    put_raw(out, "attempts", &g->attempts);
    put_raw(out, "masters", &g->masters);
    put_raw(out, "phases", &g->phases);
    put_raw(out, "buffer", &g->buffer);
    put_raw(out, "strikes", &g->strikes);
    put_raw(out, "marks", &g->marks);
}

static void put_copies(struct util_text *out, const struct run_copies *copies)
{
    struct util_text sentence = {0};
    struct util_json json;

    util_text_add(out, ",\"copies\":");
    util_json_init(&json, out);
    util_json_array(&json);
    for (uint32_t i = 0; i < copies->n_stages; i++) {
        util_text_clear(&sentence);
        run_copies_describe(&copies->stages[i], &sentence);
        util_json_string(&json, util_text_string(&sentence));
    }
    util_json_end_array(&json);
    util_text_release(&sentence);
}

// The seeds of `recoup run --runs`, as strings because JavaScript's numbers have 53 bits.
static void put_seeds(struct util_text *out, uint64_t seed)
{
    util_text_format(out, ",\"seeds\":[\"%llu\"", (unsigned long long)seed);
    for (uint32_t i = 1; i < SEEDS; i++) {
        util_text_format(out, ",\"%llu\"", (unsigned long long)scenario_seed_common(seed, i));
    }
    util_text_char(out, ']');
}

static void put_findings(struct util_text *out, const struct scenario *scenario)
{
    const struct hazard_context context = hazard_context_of_scenario(scenario);
    struct hazard_report report;
    struct util_json json;

    hazard_lint(&context, &report);
    util_text_add(out, ",\"findings\":");
    util_json_init(&json, out);
    util_json_array(&json);
    for (uint32_t i = 0; i < report.n_findings; i++) {
        const struct hazard_finding *finding = &report.findings[i];

        // The page has only the options that are simulated, so it can check only such rules.
        if (hazard_finding_is_open(finding) && hazard_is_simulated(finding->hazard)) {
            util_json_object(&json);
            util_json_put_string(&json, "rule", finding->hazard->name);
            util_json_put_string(&json, "severity", hazard_severity_name(finding->severity));
            util_json_put_string(&json, "title", finding->hazard->title);
            util_json_put_string(&json, "message", finding->message);
            util_json_end_object(&json);
        }
    }
    util_json_end_array(&json);
    hazard_report_release(&report);
}

static void put_diagnosis(struct util_text *out, const struct scenario *scenario,
                          const struct model_result *result)
{
    struct util_text sentences = {0};

    run_diagnosis_describe(&scenario->config, &result->diagnosis, &sentences);
    util_text_add(out, ",\"diagnosis\":");
    util_json_quote(out, util_text_string(&sentences));
    util_text_release(&sentences);
}

static void put_errors(struct util_text *out, const struct scenario *scenario)
{
    struct util_json json;

    util_json_begin(&json, out);
    util_json_put_array(&json, "errors");
    for (uint32_t i = 0; i < scenario->n_errors; i++) {
        util_json_string(&json, scenario->errors[i].text);
    }
    util_json_end_array(&json);
    util_json_end_object(&json);
}

static void run(const struct scenario *scenario, bool lanes, struct util_text *out)
{
    struct gathering gathering = {.config = &scenario->config};
    struct sim_trace observer = {gather, &gathering};
    struct model_run_options options = {.invariants = MODEL_INVARIANTS_ON,
                                        .trace = lanes ? &observer : NULL};
    struct model_result result = {.n_stages = 0};
    struct scenario_verdict verdict;
    struct sim_arena arena;
    int64_t faultless_ns = MODEL_MAKESPAN_UNKNOWN;

    memset(&verdict, 0, sizeof(verdict));
    sim_arena_init(&arena, ARENA_BYTES);
    if (model_run_pair(&scenario->config, &options, &arena, &result, &faultless_ns) != 0) {
        util_text_add(out,
                      "{\"errors\":[\"The job is too large for a browser. Use recoup run.\"]}");
    } else {
        struct run_view run = {.scenario = scenario,
                               .result = &result,
                               .verdict = &verdict,
                               .faultless_known = faultless_ns >= 0,
                               .faultless_makespan_ns = faultless_ns,
                               .invariants_on = true,
                               .version = RECOUP_VERSION};

        if (scenario_evaluate(scenario, &result, faultless_ns, hazard_accepted_causes(scenario),
                              &verdict) != SCENARIO_OK ||
            run_evaluate_spared(&run, NULL, ARENA_BYTES, &verdict) != 0) {
            util_out_of_memory();
        }
        util_text_add(out, "{\"result\":");
        run_view_json(&run, out);
        if (lanes) {
            put_storage_effects(&gathering, &result);
            put_lanes(out, &gathering);
            put_copies(out, &gathering.copies);
            put_seeds(out, scenario->config.seed);
            put_findings(out, scenario);
            put_diagnosis(out, scenario, &result);
        }
        util_text_char(out, '}');
    }
    scenario_verdict_release(&verdict);
    model_result_release(&result);
    sim_arena_release(&arena);
    util_text_release(&gathering.attempts);
    util_text_release(&gathering.masters);
    util_text_release(&gathering.phases);
    util_text_release(&gathering.buffer);
    util_text_release(&gathering.strikes);
    util_text_release(&gathering.marks);
    run_copies_release(&gathering.copies);
}

// Cuts `lines` at its line feeds; the number of lines.
static uint32_t split(char *lines, const char *list[SETS_MAX])
{
    uint32_t n = 0;

    while (lines != NULL && *lines != '\0' && n < SETS_MAX) {
        char *end = strchr(lines, '\n');

        list[n++] = lines;
        if (end != NULL) {
            *end++ = '\0';
        }
        lines = end;
    }
    return n;
}

char *recoup_play(const char *path, const char *sets, int lanes)
{
    const char *list[SETS_MAX];
    char *copy = util_strdup(sets);
    struct scenario_overrides overrides = {
        .sets = list, .n_sets = split(copy, list), .is_merged = true};
    struct scenario scenario;
    struct util_text out;
    char *text = NULL;

    memset(&scenario, 0, sizeof(scenario));
    util_text_init(&out);
    if (scenario_load(&scenario, path, &overrides) == SCENARIO_OK) {
        run(&scenario, lanes != 0, &out);
    } else {
        put_errors(&out, &scenario);
    }
    text = util_strdup(util_text_string(&out));
    util_text_release(&out);
    scenario_release(&scenario);
    free(copy);
    return text;
}

void recoup_play_free(char *text)
{
    free(text);
}
