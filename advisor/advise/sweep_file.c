// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/sweep_file.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "advisor/advise/timeout_sweeps.h"
#include "flink/hazards/check.h"
#include "flink/hazards/heap.h"
#include "models/heap.h"
#include "results/run/rules.h"
#include "scenarios/loader/failure.h"
#include "scenarios/loader/redact.h"
#include "util/json.h"

#define PAUSES_MAX 8u // besides 0 s and the current value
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
    scenario_failure_faults(&job->scenario, &job->input.failure, &faults);
    hazard_overrides_add(&settings, "faults=%s", results_text_string(&faults));
    write_map("set", &settings, text);
    results_text_release(&faults);
    hazard_overrides_release(&settings);
}

static bool is_simulated(const struct hazard_overrides *fixes, const char *key)
{
    key = scenario_flink_name(key);
    for (uint32_t i = 0; i < fixes->n_sets; i++) {
        const char *set = fixes->sets[i];
        if (path_length(set) == strlen("config.") + strlen(key) &&
            strncmp(set + strlen("config."), key, strlen(key)) == 0) {
            return true;
        }
    }
    return false;
}

// Writes an option once, for all the places that it has in the user's files.
static void write_option(const struct hazard_report *plan, const struct hazard_fix *fix,
                         uint32_t index, const struct hazard_overrides *fixes,
                         struct results_text *text)
{
    static const char *const names[] = {SCENARIO_READER_NAMES};
    const struct hazard_option *option = &fix->options[index];
    unsigned readers = 0;
    for (uint32_t k = 0; k < fix->n_options; k++) {
        const struct hazard_option *same = &fix->options[k];
        if (strcmp(same->key, option->key) == 0 && k < index) {
            return;
        }
        if (strcmp(same->key, option->key) == 0 && !hazard_plan_sets_again(plan, same)) {
            readers |= same->is_for_job ? SCENARIO_FOR_JOB : same->processes;
        }
    }
    if (readers == 0) {
        return;
    }
    results_text_format(text, "      - {key: %s, for:", option->key);
    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        if ((readers >> i & 1) != 0) {
            results_text_format(text, " %s", names[i]);
        }
    }
    if (!is_simulated(fixes, option->key)) {
        results_text_add(text, ", value: ");
        // The user's other JVM options must not be stored.
        util_yaml_scalar(text, scenario_flink_has_xrs(option->value) ? "-Xrs" : option->value);
    }
    results_text_add(text, "}\n");
}

static void write_member(const char *lead, const char *value, struct results_text *text)
{
    if (value != NULL && value[0] != '\0') {
        results_text_add(text, lead);
        util_yaml_scalar(text, value);
        results_text_char(text, '\n');
    }
}

static void write_plan(const struct advice *advice, struct results_text *text)
{
    struct hazard_overrides fixes = {0};
    for (uint32_t i = 0; i < advice->plan.n_findings; i++) {
        hazard_overrides_add_fix(&fixes, &advice->job.context, &advice->plan.findings[i].fix);
    }
    write_map("fixes", &fixes, text);
    for (uint32_t i = 0, written = 0; i < advice->plan.n_findings; i++) {
        const struct hazard_finding *finding = &advice->plan.findings[i];
        if (!hazard_plan_keeps(&advice->plan, &finding->fix)) {
            continue;
        }
        results_text_add(text, written++ == 0 ? "reasons:\n" : "");
        write_member("  - rule: ", finding->hazard->name, text);
        write_member("    cost: ", finding->fix.cost, text);
        write_member("    warning: ", finding->warning, text);
        results_text_add(text, "    options:\n");
        for (uint32_t k = 0; k < finding->fix.n_options; k++) {
            write_option(&advice->plan, &finding->fix, k, &fixes, text);
        }
    }
    hazard_overrides_release(&fixes);
}

// --- axes ----------------------------------------------------------------------------------------

// Whether lint would reject this value although it accepts the one of the plan.
static bool is_rejected(struct advice *advice, const char *key, const char *value)
{
    const struct hazard_context context = advice_context_with_plan(advice);
    struct hazard_finding change = {0};
    struct hazard_report before;
    struct hazard_report after = {0};
    bool is_new = false;
    hazard_fix_set(&context, &change.fix, HAZARD_JOBMANAGER, key, value);
    hazard_lint(&context, &before);
    hazard_report_add(&advice->plan, &change);
    hazard_lint(&context, &after);
    advice->plan.n_findings--;
    for (uint32_t i = 0; i < after.n_findings; i++) {
        is_new = is_new || results_rule_is_new(&after.findings[i], &before);
    }
    hazard_report_release(&before);
    hazard_report_release(&after);
    return is_new;
}

// `values` ends with NULL. The sweep adds the current value itself.
static void write_axis(struct advice *advice, const char *name, const char *key,
                       const char *const *values, struct results_text *text)
{
    uint32_t n = 0;
    // A template sets it, so there is no line to change.
    bool is_template = scenario_flink_is_later(advice->job.context.config, key);
    for (; !is_template && *values != NULL; values++) {
        if (is_rejected(advice, key, *values)) {
            continue;
        }
        if (n++ == 0) {
            results_text_format(text, "  - name: %s\n    path: config.%s\n    values: [", name,
                                key);
        }
        results_text_format(text, "%s%s", n > 1 ? ", " : "", *values);
    }
    results_text_add(text, n > 0 ? "]\n" : "");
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
    const struct hazard_context context = advice_context_with_plan(advice);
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
    struct hazard_duration texts[PAUSES_MAX];
    const char *values[PAUSES_MAX + 2] = {NULL};
    double shortest_ns = typical_subtask_ns(&advice->job.scenario.config) / 25;
    uint32_t step = 1;
    uint32_t n = 0;
    while (step + PAUSES_MAX < HAZARD_PAUSES && (double)hazard_pause_ns(step) < shortest_ns) {
        step++;
    }
    if (!rule_out(advice, 0)) {
        values[n++] = "0 s";
    }
    while (step < HAZARD_PAUSES && rule_out(advice, hazard_pause_ns(step))) {
        step++;
    }
    for (uint32_t i = 0; i < PAUSES_MAX && step + i < HAZARD_PAUSES; i++) {
        int64_t pause_ns = hazard_pause_ns(step + i);
        if (i > 0 && pause_ns > advice->job.context.job.max_duration_ns) {
            break;
        }
        texts[i] = hazard_duration(pause_ns);
        values[n++] = texts[i].text;
    }
    write_axis(advice, "min-pause", KEY_MIN_PAUSE, values, text);
}

static void write_default_axes(struct advice *advice, struct results_text *text)
{
    static const char *const intervals[] = {"100 ms", "1 s", NULL};
    static const char *const sizes[] = {"64 kb", "1 mb", NULL};
    // It has been tuned with the other timeouts. The axis keeps its column in the results.
    const struct hazard_context context = advice_context_with_plan(advice);
    const struct hazard_duration wait = hazard_duration(
        hazard_value(&(struct hazard_check){.context = &context}, KEY_WORKER_WAIT).number);
    const char *const timeouts[] = {wait.text, NULL};
    write_pauses(advice, text);
    write_axis(advice, "flush-interval", KEY_FLUSH_INTERVAL, intervals, text);
    write_axis(advice, "buffer-size", KEY_BUFFER_SIZE, sizes, text);
    write_axis(advice, "recovery-timeout", KEY_WORKER_WAIT, timeouts, text);
}

static const char *const short_names[][2] = {
    {"min-pause", KEY_MIN_PAUSE},     {"flush-interval", KEY_FLUSH_INTERVAL},
    {"buffer-size", KEY_BUFFER_SIZE}, {"recovery-timeout", KEY_WORKER_WAIT},
    {"lease-duration", KEY_LEASE},    {"session-timeout", KEY_SESSION_TIMEOUT}};

const char *advice_axis_option(const char *name)
{
    for (size_t i = 0; i < sizeof(short_names) / sizeof(short_names[0]); i++) {
        if (strcmp(name, short_names[i][0]) == 0) {
            return short_names[i][1];
        }
    }
    return scenario_flink_key_of_path(name);
}

static void write_given_axis(const char *vary, struct results_text *text)
{
    size_t length = path_length(vary);
    struct results_text path = {0};
    results_text_bytes(&path, vary, length);
    results_text_add(text, "  - ");
    for (size_t i = 0; i < sizeof(short_names) / sizeof(short_names[0]); i++) {
        const char *key = scenario_flink_key_of_path(results_text_string(&path));
        if (strcmp(key != NULL ? key : results_text_string(&path), short_names[i][key != NULL]) ==
            0) {
            results_text_format(text, "name: %s\n    ", short_names[i][0]);
            results_text_clear(&path);
            results_text_format(&path, "config.%s", short_names[i][1]);
        }
    }
    results_text_add(text, "path: ");
    util_yaml_scalar(text, results_text_string(&path));
    results_text_format(text, "\n    values: [%s]\n", vary + length + 1);
    results_text_release(&path);
}

void advice_write_sweep(struct advice *advice, const char *path, bool has_timeouts,
                        struct results_text *text)
{
    struct advise_job *job = &advice->job;
    uint32_t n_vary = job->input.n_vary;
    struct results_text axes = {0};
    struct results_text about = {0};
    for (uint32_t i = 0; i < n_vary; i++) {
        write_given_axis(job->input.vary[i], &axes);
    }
    if (n_vary == 0) {
        write_default_axes(advice, &axes);
    }
    results_text_format(&about, "Which settings balance lost work and I/O after %s?%s%s",
                        scenario_failure_info(job->input.failure.type)->phrase,
                        advice->ruled_out[0] != '\0' ? " " : "", advice->ruled_out);
    // Without quotes, YAML would take a name such as "null" for something else.
    results_text_format(text, "version: 1\nname: \"%s\"\nabout: ",
                        job->scenario.name[0] != '\0' ? job->scenario.name : "job");
    util_yaml_scalar(text, results_text_string(&about));
    results_text_add(text, "\nscenario: ");
    util_yaml_scalar(text, path);
    results_text_char(text, '\n');
    write_settings(job, text);
    results_text_add(text, n_vary > 0 ? "tune: true\nstop-early: false\n" : "tune: true\n");
    write_plan(advice, text);
    results_text_format(
        text, "%s%sreplications: %" PRIu32 "\nrandom-numbers: stratified\nseed: %" PRIu64 "\n",
        axes.size > 0 ? "axes:\n" : "", results_text_string(&axes), job->input.seeds,
        job->scenario.config.seed);
    if (has_timeouts && n_vary == 0) {
        advice_write_timeout_sweeps(advice, text);
    }
    results_text_release(&about);
    results_text_release(&axes);
}
