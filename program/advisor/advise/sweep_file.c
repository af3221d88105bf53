// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/sweep_file.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "advisor/advise/dependents.h"
#include "advisor/advise/timeout_sweeps.h"
#include "flink/hazards/check.h"
#include "flink/hazards/heap.h"
#include "models/heap.h"
#include "models/faults/history.h"
#include "results/run/history.h"
#include "scenarios/loader/failure.h"
#include "scenarios/loader/flink_keys.h"
#include "scenarios/loader/loader.h"
#include "scenarios/loader/redact.h"
#include "scenarios/loader/vocabulary.h"
#include "sim/assert.h"
#include "util/names.h"
#include "util/allocate.h"
#include "util/json.h"

#define PAUSES_MAX 9u // besides 0 s and the current value
#define AXIS_VALUES_MAX (PAUSES_MAX + 2)
#define FLUSH_INTERVAL_MAX_NS (24 * NS_PER_HOUR)
#define BUFFER_BYTES_MAX (1 << 30) // Flink allocates the buffer as one array
// This profile handles every byte of its snapshots, which takes about a second for so many.
#define HARDENED_LOG_BYTES_MAX (UINT64_C(1) << 30)

// --- settings ------------------------------------------------------------------------------------

static size_t path_length(const char *set)
{
    return strcspn(set, "=");
}

// Writes overrides as a map. A later override of the same path replaces an earlier one.
static void write_map(const char *key, const struct hazard_overrides *list,
                      struct results_text *text)
{
    for (uint32_t i = 0, written = 0; i < list->n_sets; i++) {
        const char *set = list->sets[i];
        size_t length = path_length(set);
        struct results_text path = {0};
        results_text_bytes(&path, set, length);
        bool is_omitted = false;
        for (uint32_t k = i + 1; k < list->n_sets; k++) {
            is_omitted = is_omitted || strncmp(list->sets[k], set, length + 1) == 0;
        }
        if (!is_omitted) {
            if (written++ == 0) {
                results_text_format(text, "%s:\n", key);
            }
            results_text_add(text, "  ");
            util_yaml_scalar(text, results_text_string(&path));
            results_text_clear(&path);
            scenario_set_redact(&path, set);
            results_text_format(text, ": %s\n", results_text_string(&path) + length + 1);
        }
        results_text_release(&path);
    }
}

static void write_failure(const struct advise_job *job, struct results_text *text)
{
    const struct scenario_failure *failure = &job->input.failure;
    results_text_format(text, "failure: %s\n", scenario_failure_info(failure->type)->word);
    if (failure->pause_ns > 0) {
        char pause[SCENARIO_UNITS_TEXT];
        scenario_units_duration_text(failure->pause_ns, pause);
        results_text_format(text, "longest-pause: %s\n", pause);
    }
}

static void write_settings(struct advise_job *job, struct results_text *text)
{
    const struct scenario_overrides *given = job->input.overrides;
    struct hazard_overrides settings = {0};
    struct results_text faults = {0};
    for (uint32_t i = 0; i < given->n_sets; i++) {
        hazard_overrides_add(&settings, "%s", given->sets[i]);
    }
    for (uint32_t i = 0; i < job->base.n_sets; i++) {
        hazard_overrides_add(&settings, "%s", job->base.sets[i]);
    }
    // The key `failure` applies after the axes, so they could not change it.
    if (job->varies_failure) {
        scenario_failure_faults(&job->scenario, &job->input.failure, &faults);
        hazard_overrides_add(&settings, "faults=%s", results_text_string(&faults));
    } else {
        write_failure(job, text);
    }
    write_map("set", &settings, text);
    results_text_release(&faults);
    hazard_overrides_release(&settings);
}

static void write_plan(const struct advice *advice, struct results_text *text)
{
    struct hazard_overrides fixes = {0};

    for (uint32_t i = 0; i < advice->proposed.n_findings; i++) {
        hazard_overrides_add_fix(&fixes, &advice->job.context, &advice->proposed.findings[i].fix);
    }
    write_map("fixes", &fixes, text);
    hazard_overrides_release(&fixes);
}

// --- axes ----------------------------------------------------------------------------------------

struct axis_values {
    char texts[AXIS_VALUES_MAX][SCENARIO_UNITS_TEXT];
    uint32_t n;
};

static int64_t planned_value(const struct advice *advice, const char *key)
{
    const struct hazard_context context = advice_context_with_all_fixes(advice);
    return hazard_value(&(struct hazard_check){.context = &context}, key).number;
}

static int64_t current_value(const struct advice *advice, const char *key)
{
    return hazard_value(&(struct hazard_check){.context = &advice->job.context}, key).number;
}

static void add_value(struct axis_values *values, int64_t number, bool is_size)
{
    SIM_ASSERT(values->n < AXIS_VALUES_MAX);
    char *text = values->texts[values->n];
    (is_size ? scenario_units_size_text : scenario_units_duration_text)(number, text);
    uint32_t i = 0;
    while (strcmp(values->texts[i], text) != 0) {
        i++;
    }
    values->n += i == values->n ? 1 : 0;
}

// The sweep adds the value of the plan itself.
static void write_axis(const struct advice *advice, const char *name, const char *key,
                       const struct axis_values *values, struct results_text *text)
{
    // A template sets it, so there is no line to change.
    if (values->n == 0 || scenario_flink_is_later(advice->job.context.config, key)) {
        return;
    }
    results_text_format(text, "  - name: %s\n    path: config.%s\n    values: [", name, key);
    for (uint32_t i = 0; i < values->n; i++) {
        results_text_format(text, "%s%s", i > 0 ? ", " : "", values->texts[i]);
    }
    results_text_add(text, "]\n");
}

// The duration of the subtask that a crash typically interrupts: the mean, weighted by work.
static double typical_subtask_ns(const struct model_config *config)
{
    double work = 0;
    double weighted = 0;
    for (uint32_t i = 0; i < config->n_stages; i++) {
        const struct model_stage *stage = &config->stages[i];
        double mean_ns = (double)sim_law_mean_approximate(&stage->duration);
        double subtasks = stage->parallelism != 0            ? stage->parallelism
                          : stage->recorded_parallelism != 0 ? stage->recorded_parallelism
                                                             : config->auto_parallelism.max;
        work += subtasks * mean_ns;
        weighted += subtasks * mean_ns * mean_ns;
    }
    return work > 0 ? weighted / work : 0;
}

// Whether a pause is too short for the size of the job's snapshots. If so, the advice says why.
static bool rule_out(struct advice *advice, int64_t pause_ns)
{
    const struct hazard_context context = advice_context_with_all_fixes(advice);
    const struct model_config *config = &advice->job.scenario.config;
    char need[HAZARD_VALUE_SIZE];
    char size[RESULTS_UNITS_SIZE];
    if (config->profile == RECOUP_PROFILE_FLINK_1_20) {
        if (hazard_heap_fits(&context, pause_ns)) {
            return false;
        }
        (void)snprintf(need, sizeof(need), "needs about %s",
                       hazard_heap_words_for(&context, pause_ns).text);
    } else {
        uint64_t bytes = model_heap_estimate(config, pause_ns).log_bytes;
        if (bytes <= HARDENED_LOG_BYTES_MAX) {
            return false;
        }
        (void)snprintf(need, sizeof(need),
                       "logs up to %s, and the default sweep of this profile stops at 1 GiB",
                       results_size(size, bytes));
    }
    (void)snprintf(advice->ruled_out, sizeof(advice->ruled_out),
                   "A snapshot pause of %s%s was ruled out without simulation: it %s.",
                   hazard_duration(pause_ns).text, pause_ns > 0 ? " or less" : "", need);
    return true;
}

// A pause adds about half its length to the loss of each slot, so the interesting values are small
// multiples and fractions of a subtask's duration. Longer ones only matter for the bytes.
static void write_pauses(struct advice *advice, struct results_text *text)
{
    struct axis_values values = {0};
    int64_t current_ns = planned_value(advice, KEY_MIN_PAUSE);
    double shortest_ns = typical_subtask_ns(&advice->job.scenario.config) / 25;
    uint32_t step = 1;
    while (step + PAUSES_MAX <= HAZARD_PAUSES && (double)hazard_pause_ns(step) < shortest_ns) {
        step++;
    }
    // Without one shorter pause, the only value below the first one would be 0 s, with its many
    // bytes.
    step -= step > 1 ? 1 : 0;
    if (!rule_out(advice, 0)) {
        add_value(&values, 0, false);
    }
    // ZERO-PAUSE rejects a shorter value under Flink, and the row of 0 s shows what it would gain.
    while (advice->job.scenario.config.profile == RECOUP_PROFILE_FLINK_1_20 &&
           hazard_pause_ns(step) < HAZARD_SAFE_PAUSE_MIN_NS) {
        step++;
    }
    while (step < HAZARD_PAUSES && rule_out(advice, hazard_pause_ns(step))) {
        step++;
    }
    for (uint32_t i = 0; i < PAUSES_MAX && step + i < HAZARD_PAUSES; i++) {
        int64_t pause_ns = hazard_pause_ns(step + i);
        if (i > 0 && pause_ns > advice->job.context.job.max_duration_ns) {
            break;
        }
        // The runs rarely separate a pause from the current one unless one is twice the other.
        if (pause_ns <= current_ns / 2 || pause_ns / 2 >= current_ns) {
            add_value(&values, pause_ns, false);
        }
    }
    write_axis(advice, "min-pause", KEY_MIN_PAUSE, &values, text);
}

// Long intervals save requests and can hang the job. The table shows both, although `lint` rejects
// such values and they are never chosen.
static void write_flush_intervals(const struct advice *advice, bool has_table,
                                  struct results_text *text)
{
    static const int64_t intervals_ns[] = {100 * NS_PER_MS, NS_PER_S, 10 * NS_PER_S, NS_PER_MIN};
    int64_t current_ns = current_value(advice, KEY_FLUSH_INTERVAL);
    struct axis_values values = {0};
    // Nobody sees the tables of `advise`, so it spares those rows.
    uint32_t n_above = has_table ? 0 : 2;
    for (size_t i = 0; i < sizeof(intervals_ns) / sizeof(intervals_ns[0]) &&
                       (has_table || intervals_ns[i] <= NS_PER_S);
         i++) {
        add_value(&values, intervals_ns[i], false);
        n_above += intervals_ns[i] > current_ns ? 1 : 0;
    }
    if (current_ns > 0) {
        add_value(&values, current_ns, false);
    }
    for (int64_t ns = current_ns > NS_PER_MIN ? current_ns : NS_PER_MIN;
         n_above < 2 && ns <= FLUSH_INTERVAL_MAX_NS / 2; n_above++) {
        ns *= 2;
        add_value(&values, ns, false);
    }
    write_axis(advice, "flush-interval", KEY_FLUSH_INTERVAL, &values, text);
}

// Flink does not flush a snapshot that exceeds the buffer until the next event (NOT-FLUSHED), so
// one size holds the largest snapshot.
static void write_buffer_sizes(const struct advice *advice, struct results_text *text)
{
    const struct model_config *config = &advice->job.scenario.config;
    int64_t current_bytes = planned_value(advice, KEY_BUFFER_SIZE);
    uint64_t snapshot_bytes = 0;
    int64_t small_bytes = 64 << 10;
    int64_t large_bytes = 1 << 20;
    struct axis_values values = {0};
    // One record has the snapshots of all coordinators that are running.
    for (uint32_t i = 0; i < config->n_stages; i++) {
        uint64_t bytes = heap_snapshot_bytes(&config->stages[i]);
        snapshot_bytes += bytes < BUFFER_BYTES_MAX ? bytes : BUFFER_BYTES_MAX;
    }
    while (small_bytes >= current_bytes && small_bytes > 1) {
        small_bytes /= 4;
    }
    while (large_bytes < BUFFER_BYTES_MAX &&
           (large_bytes <= current_bytes || (uint64_t)large_bytes <= snapshot_bytes / 8 * 9)) {
        large_bytes *= 2;
    }
    add_value(&values, small_bytes, true);
    add_value(&values, current_bytes, true);
    add_value(&values, large_bytes, true);
    write_axis(advice, "buffer-size", KEY_BUFFER_SIZE, &values, text);
}

// The sweep chooses the last axis first. The buffer comes before the pause, because one that holds
// the snapshots can save the same work without the bytes of a shorter pause.
static void write_default_axes(struct advice *advice, bool has_tables, struct results_text *text)
{
    struct axis_values timeouts = {0};
    write_pauses(advice, text);
    write_flush_intervals(advice, has_tables, text);
    write_buffer_sizes(advice, text);
    // It follows the longest pause, like the other timeouts. The axis gives it a column in SQL.
    add_value(&timeouts, planned_value(advice, KEY_WORKER_WAIT), false);
    write_axis(advice, "recovery-timeout", KEY_WORKER_WAIT, &timeouts, text);
}

static void write_given_axis(struct advice *advice, uint32_t index, struct results_text *text)
{
    const char *vary = advice->job.input.vary[index];
    size_t length = path_length(vary);
    struct results_text path = {0};
    results_text_bytes(&path, vary, length);
    const char *name = scenario_option_short_name(results_text_string(&path));
    results_text_add(text, "  - ");
    if (name != NULL) {
        const struct hazard_context context = advice_context_with_all_fixes(advice);
        const char *delay = hazard_restart_delay_key(&(struct hazard_check){.context = &context});
        // The option of another restart strategy would have no effect.
        bool is_delay =
            delay != NULL && scenario_name_matches(results_text_string(&path), "restart-delay");
        const char *key = is_delay ? delay : scenario_flink_key_of_path(name);
        results_text_format(text, "name: %s\n    path: config.%s", name, key);
    } else {
        results_text_add(text, "path: ");
        util_yaml_scalar(text, results_text_string(&path));
    }
    results_text_char(text, '\n');
    results_text_add(text, "    values: [");
    scenario_list_redact(text, vary + length + 1);
    results_text_add(text, "]\n");
    results_text_release(&path);
}

const char *advice_sweep_name(const struct advise_job *job)
{
    return job->scenario.name[0] != '\0' ? job->scenario.name : "job";
}

static uint32_t count_replications(const struct advise_job *job)
{
    const uint32_t usual =
        hazard_can_duplicate(&job->context.job) ? advise_many_runs(job) : advise_few_runs(job);

    // A sweep has the runs that its user asks for.
    if (job->input.has_given_seeds && job->input.sweep == NULL) {
        return job->input.seeds;
    }
    return job->input.failure.type == SCENARIO_FAILURE_SCENARIO
               ? advise_runs_for_history(job, usual)
               : usual;
}

void advice_write_sweep(struct advice *advice, const char *path, bool has_timeouts,
                        struct results_text *text)
{
    struct advise_job *job = &advice->job;
    uint32_t n_vary = job->input.n_vary;
    struct results_text axes = {0};
    struct results_text about = {0};
    for (uint32_t i = 0; i < n_vary; i++) {
        write_given_axis(advice, i, &axes);
    }
    if (n_vary == 0) {
        write_default_axes(advice, has_timeouts, &axes);
    }
    results_text_format(&about, "Which settings balance lost work and I/O after %s?%s%s",
                        scenario_failure_info(job->input.failure.type)->phrase,
                        advice->ruled_out[0] != '\0' ? " " : "", advice->ruled_out);
    // Without quotes, YAML would take a name such as "null" for something else.
    results_text_format(text, "version: 1\nname: \"%s\"\nabout: ", advice_sweep_name(job));
    util_yaml_scalar(text, results_text_string(&about));
    results_text_add(text, "\nscenario: ");
    util_yaml_scalar(text, path);
    results_text_char(text, '\n');
    write_settings(job, text);
    results_text_add(text, n_vary > 0 ? "tune: true\n" : "tune: true\none-at-a-time: true\n");
    // The fixes are for the job's own configuration, and would hide how varied ones differ.
    if (!advise_job_varies(job, SCENARIO_SWEEP_CONFIG_AXIS)) {
        results_text_add(text, "fixes: advised\n");
    }
    results_text_format(
        text, "%s%sreplications: %" PRIu32 "\nrandom-numbers: stratified\nseed: %" PRIu64 "\n",
        axes.size > 0 ? "axes:\n" : "", results_text_string(&axes), count_replications(job),
        job->scenario.config.seed);
    if (has_timeouts && n_vary == 0) {
        advice_write_timeout_sweeps(advice, text);
    }
    results_text_release(&about);
    results_text_release(&axes);
}

void advice_write_bare_job(struct advise_job *job, struct results_text *text)
{
    results_text_format(text, "version: 1\nname: \"%s\"\nscenario: ", advice_sweep_name(job));
    util_yaml_scalar(text, job->input.path);
    results_text_char(text, '\n');
    write_settings(job, text);
}

void advice_write_fixes(struct advice *advice, const struct scenario_sweep *varied,
                        struct results_text *text)
{
    struct hazard_overrides settings = {0};
    struct results_text axes = {0};

    for (uint32_t a = 0; varied != NULL && a < varied->n_axes; a++) {
        advice_write_dependents(advice, varied, &varied->axes[a], &axes);
    }
    results_text_add(text, "version: 1\n");
    // The sweep names the configuration itself. Here its path would start from another folder.
    for (uint32_t i = 0; i < advice->job.base.n_sets; i++) {
        if (!util_starts_with(advice->job.base.sets[i], SCENARIO_SWEEP_CONFIG_AXIS "=")) {
            hazard_overrides_add(&settings, "%s", advice->job.base.sets[i]);
        }
    }
    write_map("set", &settings, text);
    hazard_overrides_release(&settings);
    write_plan(advice, text);
    if (axes.size > 0) {
        results_text_format(text, "axes:\n%s", results_text_string(&axes));
    }
    results_text_release(&axes);
}

int advice_load_sweep(struct advice *advice, const struct results_text *text,
                      const struct scenario_sweep *varied, scenario_importer *importer,
                      struct scenario_sweep *sweep)
{
    struct results_text plan = {0};

    if (!advise_job_varies(&advice->job, SCENARIO_SWEEP_CONFIG_AXIS)) {
        advice_write_fixes(advice, varied, &plan);
    }
    const int status = scenario_or_exit(scenario_sweep_import(
        sweep, ADVICE_SWEEP_NAME, text, plan.size > 0 ? results_text_string(&plan) : NULL, importer,
        advice->job.input.overrides->held));

    memcpy(sweep->today, advice->job.input.overrides->today, sizeof(sweep->today));
    sweep->accepts_duplicates = advice_accepts_duplicates(advice);
    results_text_release(&plan);
    return status;
}
