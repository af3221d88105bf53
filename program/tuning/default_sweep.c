// SPDX-License-Identifier: GPL-3.0-or-later
#include "tuning/default_sweep.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "experiment/run/history.h"
#include "fixes/dependents.h"
#include "hazards/check.h"
#include "hazards/heap.h"
#include "import/import.h"
#include "loader/failure.h"
#include "loader/flink_keys.h"
#include "loader/redact.h"
#include "loader/units.h"
#include "loader/vocabulary.h"
#include "models/faults/history.h"
#include "models/heap.h"
#include "sim/assert.h"
#include "tuning/timeout_sweeps.h"
#include "util/allocate.h"
#include "util/names.h"

#define PAUSES_MAX 9u // besides 0 s, 1 s and the current value
#define AXIS_VALUES_MAX (PAUSES_MAX + 3)
#define FLUSH_INTERVAL_MAX_NS (24 * NS_PER_HOUR)
#define BUFFER_BYTES_MAX (1 << 30) // Flink allocates the buffer as one array
// This profile handles every byte of its snapshots, which takes about a second for so many.
#define HARDENED_LOG_BYTES_MAX (UINT64_C(1) << 30)

// --- settings ------------------------------------------------------------------------------------

// An assumed version of Flink must not override the version that each varied configuration states.
static bool is_overridden(const struct advise_job *job, const char *set)
{
    return util_starts_with(set, "profile=flink") &&
           advise_job_varies(job, SCENARIO_SWEEP_CONFIG_AXIS);
}

static void draft_failure(const struct scenario_failure *failure, struct scenario_sweep_draft *root)
{
    scenario_draft_text(root, "failure", "%s",
                        failure->is_all ? SCENARIO_FAILURE_ALL
                                        : scenario_failure_info(failure->type)->word);
    if (failure->pause_ns > 0) {
        char pause[SCENARIO_UNITS_TEXT];
        scenario_units_duration_text(failure->pause_ns, pause);
        scenario_draft_text(root, "longest-pause", "%s", pause);
    }
}

static void draft_job(const struct advise_job *job, const char *path,
                      struct scenario_sweep_draft *root)
{
    const struct scenario_overrides *given = job->input.overrides;

    scenario_draft_text(root, "scenario", "%s", path);
    if (!job->varies_failure) {
        draft_failure(&job->input.failure, root);
    }
    struct scenario_sweep_draft *settings = scenario_draft_map(root, "set");

    for (uint32_t i = 0; i < given->n_sets; i++) {
        scenario_draft_set(settings, given->sets[i]);
    }
    for (uint32_t i = 0; i < job->base.n_sets; i++) {
        if (!is_overridden(job, job->base.sets[i])) {
            scenario_draft_set(settings, job->base.sets[i]);
        }
    }
    // The key `failure` applies after the axes, so they could not change it.
    if (job->varies_failure) {
        struct util_text faults = {0};

        scenario_failure_faults(&job->scenario, &job->input.failure, &faults);
        scenario_draft_value(settings, "faults", util_text_string(&faults));
        util_text_release(&faults);
    }
}

// --- axes ----------------------------------------------------------------------------------------

struct axis_values {
    char texts[AXIS_VALUES_MAX][SCENARIO_UNITS_TEXT];
    uint32_t n;
};

static int64_t planned_value(const struct proposal *proposal, const char *key)
{
    const struct hazard_context context = proposal_context(proposal);
    return hazard_value(&(struct hazard_check){.context = &context}, key).number;
}

static int64_t current_value(const struct proposal *proposal, const char *key)
{
    return hazard_value(&(struct hazard_check){.context = &proposal->job->context}, key).number;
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
static void draft_axis(const struct proposal *proposal, const char *name, const char *key,
                       const struct axis_values *values, struct scenario_sweep_draft *axes)
{
    // A template sets it, so there is no line to change.
    if (values->n == 0 || scenario_flink_is_later(proposal->job->context.config, key)) {
        return;
    }
    struct scenario_sweep_draft *list = scenario_draft_axis(axes, name, key, NULL);
    for (uint32_t i = 0; i < values->n; i++) {
        scenario_draft_text(list, NULL, "%s", values->texts[i]);
    }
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
static bool rule_out(struct proposal *proposal, int64_t pause_ns)
{
    const struct hazard_context context = proposal_context(proposal);
    const struct model_config *config = &proposal->job->scenario.config;
    char need[HAZARD_VALUE_SIZE];
    char size[UTIL_UNITS_SIZE];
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
                       util_size(size, bytes));
    }
    (void)snprintf(proposal->ruled_out, sizeof(proposal->ruled_out),
                   "A snapshot pause of %s%s was ruled out without simulation: it %s.",
                   hazard_duration(pause_ns).text, pause_ns > 0 ? " or less" : "", need);
    return true;
}

// A pause adds about half its length to the loss of each slot, so the interesting values are small
// multiples and fractions of a subtask's duration. Longer ones only matter for the bytes.
static void draft_pauses(struct proposal *proposal, struct scenario_sweep_draft *axes)
{
    struct axis_values values = {0};
    int64_t current_ns = planned_value(proposal, KEY_MIN_PAUSE);
    double shortest_ns = typical_subtask_ns(&proposal->job->scenario.config) / 25;
    uint32_t step = 1;
    while (step + PAUSES_MAX <= HAZARD_PAUSES && (double)hazard_pause_ns(step) < shortest_ns) {
        step++;
    }
    // Without one shorter pause, the only value below the first one would be 0 s, with its many
    // bytes.
    step -= step > 1 ? 1 : 0;
    if (!rule_out(proposal, 0)) {
        add_value(&values, 0, false);
    }
    // A recovery repeats the commits since the last snapshot, so the shortest permitted pause can
    // prevent most duplicates, however long the subtasks are.
    if (hazard_can_duplicate(&proposal->job->context.job) &&
        current_ns >= 2 * HAZARD_SAFE_PAUSE_MIN_NS &&
        !rule_out(proposal, HAZARD_SAFE_PAUSE_MIN_NS)) {
        add_value(&values, HAZARD_SAFE_PAUSE_MIN_NS, false);
    }
    // ZERO-PAUSE rejects a shorter value under Flink, and the row of 0 s shows what it would gain.
    while (proposal->job->scenario.config.profile == RECOUP_PROFILE_FLINK_1_20 &&
           hazard_pause_ns(step) < HAZARD_SAFE_PAUSE_MIN_NS) {
        step++;
    }
    while (step < HAZARD_PAUSES && rule_out(proposal, hazard_pause_ns(step))) {
        step++;
    }
    for (uint32_t i = 0; i < PAUSES_MAX && step + i < HAZARD_PAUSES; i++) {
        int64_t pause_ns = hazard_pause_ns(step + i);
        if (i > 0 && pause_ns > proposal->job->context.job.max_duration_ns) {
            break;
        }
        // The runs rarely separate a pause from the current one unless one is twice the other.
        if (pause_ns <= current_ns / 2 || pause_ns / 2 >= current_ns) {
            add_value(&values, pause_ns, false);
        }
    }
    draft_axis(proposal, "min-pause", KEY_MIN_PAUSE, &values, axes);
}

// Long intervals save requests and can hang the job. The table shows both, although `lint` rejects
// such values and they are never chosen.
static void draft_flush_intervals(const struct proposal *proposal, bool has_table,
                                  struct scenario_sweep_draft *axes)
{
    static const int64_t intervals_ns[] = {100 * NS_PER_MS, NS_PER_S, 10 * NS_PER_S, NS_PER_MIN};
    int64_t current_ns = current_value(proposal, KEY_FLUSH_INTERVAL);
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
    draft_axis(proposal, "flush-interval", KEY_FLUSH_INTERVAL, &values, axes);
}

// Flink does not flush a snapshot that exceeds the buffer until the next event (NOT-FLUSHED), so
// one size holds the largest snapshot.
static void draft_buffer_sizes(const struct proposal *proposal, struct scenario_sweep_draft *axes)
{
    const struct model_config *config = &proposal->job->scenario.config;
    int64_t current_bytes = planned_value(proposal, KEY_BUFFER_SIZE);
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
    draft_axis(proposal, "buffer-size", KEY_BUFFER_SIZE, &values, axes);
}

// The sweep chooses the last axis first. The buffer comes before the pause, because one that holds
// the snapshots can save the same work without the bytes of a shorter pause.
static void draft_default_axes(struct proposal *proposal, bool has_tables,
                               struct scenario_sweep_draft *axes)
{
    struct axis_values timeouts = {0};
    draft_pauses(proposal, axes);
    draft_flush_intervals(proposal, has_tables, axes);
    draft_buffer_sizes(proposal, axes);
    // It follows the longest pause, like the other timeouts. The axis gives it a column in SQL.
    add_value(&timeouts, planned_value(proposal, KEY_WORKER_WAIT), false);
    draft_axis(proposal, "recovery-timeout", KEY_WORKER_WAIT, &timeouts, axes);
}

// With any other axis but the failure, each file is a condition for the values of that axis.
static bool compares_files(const struct advise_job *job)
{
    return job->input.n_vary == (advise_job_varies(job, SCENARIO_SWEEP_FAILURE_AXIS) ? 2 : 1);
}

static void draft_given_axis(struct proposal *proposal, const char *vary,
                             struct scenario_sweep_draft *axes)
{
    struct scenario_sweep_draft *axis = scenario_draft_map(axes, NULL);
    char *path = util_strndup(vary, strcspn(vary, "="));
    const char *name = scenario_option_short_name(path);
    struct util_text values = {0};
    if (name != NULL) {
        const struct hazard_context context = proposal_context(proposal);
        const char *delay = hazard_restart_delay_key(&(struct hazard_check){.context = &context});
        // The option of another restart strategy would have no effect.
        bool is_delay = delay != NULL && scenario_name_matches(path, "restart-delay");
        scenario_draft_text(axis, "name", "%s", name);
        scenario_draft_text(axis, "path", "config.%s",
                            is_delay ? delay : scenario_flink_key_of_path(name));
    } else {
        scenario_draft_text(axis, "path", "%s", path);
    }
    if (strcmp(path, SCENARIO_SWEEP_CONFIG_AXIS) == 0 && compares_files(proposal->job)) {
        scenario_draft_text(axis, "role", "setting");
    }
    util_text_char(&values, '[');
    scenario_list_redact(&values, vary + strlen(path) + 1);
    util_text_char(&values, ']');
    scenario_draft_value(axis, "values", util_text_string(&values));
    util_text_release(&values);
    free(path);
}

// --- the sweep -----------------------------------------------------------------------------------

const char *tuning_sweep_name(const struct advise_job *job)
{
    return job->scenario.name[0] != '\0' ? job->scenario.name : "job";
}

// A sweep has the runs that its user asks for. For the advice, that number is only the least.
static uint32_t count_given_runs(const struct advise_job *job)
{
    if (job->input.sweep == NULL) {
        return job->input.seeds;
    }
    return hazard_can_duplicate(&job->context.job) ? advise_many_runs(job) : advise_few_runs(job);
}

// One setting for several conditions, and a comparison of files, need all runs of every value.
static bool can_race(const struct scenario_sweep *sweep)
{
    for (uint32_t a = 0; a < sweep->n_axes; a++) {
        if (strcmp(sweep->axes[a].path, SCENARIO_SWEEP_CONFIG_AXIS) == 0) {
            return false;
        }
    }
    return sweep->adds_current && sweep->n_conditions == 1;
}

void tuning_adapt_runs(const struct hazard_context *context, struct scenario_sweep *sweep)
{
    struct scenario_replications *runs = &sweep->replications;

    if (!runs->is_default || !hazard_can_duplicate(&context->job)) {
        return;
    }
    runs->is_raced = can_race(sweep);
    runs->at_most = runs->batch = ADVISE_MANY_RUNS;
    runs->at_least = runs->is_raced ? runs->at_least : ADVISE_MANY_RUNS;
    runs->tuning = runs->tuning > 0 ? ADVISE_MANY_RUNS : 0;
}

static void draft_sweep(struct proposal *proposal, const char *path, bool is_shown,
                        struct scenario_sweep_draft *root)
{
    struct advise_job *job = proposal->job;
    struct scenario_sweep_draft axes = {0};

    // The axes come first, because `about` names the pauses that they omit.
    for (uint32_t i = 0; i < job->input.n_vary; i++) {
        draft_given_axis(proposal, job->input.vary[i], &axes);
    }
    if (job->input.n_vary == 0) {
        draft_default_axes(proposal, is_shown, &axes);
    }
    scenario_draft_text(root, "version", "1");
    scenario_draft_text(root, "name", "%s", tuning_sweep_name(job));
    scenario_draft_text(root, "about", "Which settings balance lost work and I/O after %s?%s%s",
                        job->input.failure.is_all
                            ? "each type of failure"
                            : scenario_failure_info(job->input.failure.type)->phrase,
                        proposal->ruled_out[0] != '\0' ? " " : "", proposal->ruled_out);
    draft_job(job, path, root);
    scenario_draft_text(root, "tune", "true");
    if (job->input.n_vary == 0) {
        scenario_draft_text(root, "one-at-a-time", "true");
    }
    // The fixes are for the job's own configuration, and would hide how varied ones differ.
    if (!advise_job_varies(job, SCENARIO_SWEEP_CONFIG_AXIS)) {
        scenario_draft_text(root, "fixes", "advised");
    }
    scenario_draft_list(root, "axes")->first = axes.first;
    // Only the default number of runs is raced.
    if (job->input.has_given_seeds) {
        scenario_draft_text(root, "replications", "%" PRIu32, count_given_runs(job));
    }
    scenario_draft_text(root, "random-numbers", "stratified");
    scenario_draft_text(root, "seed", "%" PRIu64, job->scenario.config.seed);
    if (is_shown && job->input.n_vary == 0) {
        tuning_draft_timeout_sweeps(proposal, scenario_draft_list(root, "sensitivity"));
    }
}

void tuning_draft_plan(struct proposal *proposal, const struct scenario_sweep *varied,
                       struct scenario_sweep_draft *plan)
{
    const struct advise_job *job = proposal->job;
    struct scenario_sweep_draft *settings = scenario_draft_map(plan, "set");
    struct scenario_sweep_draft *fixes = scenario_draft_map(plan, "fixes");
    struct scenario_sweep_draft *axes = scenario_draft_list(plan, "axes");
    struct hazard_overrides sets = {0};

    // The sweep names the configuration itself. Here its path would start from another folder.
    for (uint32_t i = 0; i < job->base.n_sets; i++) {
        if (!util_starts_with(job->base.sets[i], SCENARIO_SWEEP_CONFIG_AXIS "=")) {
            scenario_draft_set(settings, job->base.sets[i]);
        }
    }
    for (uint32_t i = 0; i < proposal->plan.n_findings; i++) {
        hazard_overrides_add_fix(&sets, &job->context, &proposal->plan.findings[i].fix);
    }
    for (uint32_t i = 0; i < sets.n_sets; i++) {
        scenario_draft_set(fixes, sets.sets[i]);
    }
    hazard_overrides_release(&sets);
    for (uint32_t a = 0; varied != NULL && a < varied->n_axes; a++) {
        advise_draft_dependents(proposal, varied, &varied->axes[a], axes);
    }
}

// The job has been loaded before, and has had its warning then.
static const char *import_again(const char *path, struct util_text *scenario,
                                struct util_text *errors)
{
    (void)import_scenario(path, scenario, errors);
    return NULL;
}

static struct scenario_sweep_source source_of(const struct advise_job *job,
                                              const struct scenario_sweep_draft *draft)
{
    return (struct scenario_sweep_source){.path = ADVICE_SWEEP_NAME,
                                          .draft = draft,
                                          .importer = import_again,
                                          .held = job->input.overrides->held};
}

int tuning_read_varied(struct advise_job *job, struct scenario_sweep *varied)
{
    struct scenario_sweep_draft draft = {0};
    struct scenario_sweep_source source = source_of(job, &draft);

    scenario_draft_text(&draft, "version", "1");
    scenario_draft_text(&draft, "name", "%s", tuning_sweep_name(job));
    draft_job(job, job->input.path, &draft);
    source.flags.varied = job->input.vary;
    source.flags.n_varied = job->input.n_vary;
    const int status = scenario_sweep_import(varied, &source);

    scenario_draft_release(&draft);
    return status;
}

int tuning_load_sweep(struct proposal *proposal, const char *path,
                      const struct scenario_sweep *varied, bool is_shown,
                      struct scenario_sweep *sweep)
{
    struct scenario_sweep_draft draft = {0};
    struct scenario_sweep_draft plan = {0};
    struct scenario_sweep_source source = source_of(proposal->job, &draft);

    draft_sweep(proposal, path, is_shown, &draft);
    if (!advise_job_varies(proposal->job, SCENARIO_SWEEP_CONFIG_AXIS)) {
        tuning_draft_plan(proposal, varied, &plan);
        source.plan = &plan;
    }
    const int status = scenario_or_exit(scenario_sweep_import(sweep, &source));

    tuning_adapt_runs(&proposal->job->context, sweep);
    memcpy(sweep->today, proposal->job->input.overrides->today, sizeof(sweep->today));
    sweep->accepts_duplicates = proposal->job->input.accepts_duplicates ||
                                scenario_accepts_duplicates(&proposal->job->scenario);
    sweep->n_fixed_rules = source.plan != NULL ? proposal_count_fixes(&proposal->plan) : 0;
    scenario_draft_release(&plan);
    scenario_draft_release(&draft);
    return status;
}
