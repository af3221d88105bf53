// SPDX-License-Identifier: GPL-3.0-or-later
#include "fixes/cells/job.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "fixes/cells/cell.h"
#include "hazards/keys.h"
#include "loader/flink_keys.h"
#include "loader/redact.h"
#include "loader/storage_profiles.h"
#include "util/allocate.h"
#include "util/json.h"
#include "util/names.h"

#define CACHE_BYTES (UINT32_C(32) << 20) // about 20,000 runs

// --- loading -------------------------------------------------------------------------------------

// Whether a scenario's files begin with those of a configuration.
static bool extends_config(const struct config *own, const struct config *given)
{
    if (own == NULL || own->n_overlays < given->n_overlays || strcmp(own->name, given->name) != 0) {
        return false;
    }
    const struct config_include *first = own->texts;

    while (first->next != NULL) {
        first = first->next;
    }
    bool extends = util_is_same_file(first->path, given->path);

    for (uint32_t i = 0; extends && i < given->n_overlays; i++) {
        extends = util_is_same_file(own->overlays[i], given->overlays[i]);
    }
    return extends;
}

static bool is_in_main_file(const struct config *config, const struct config_setting *setting)
{
    const struct config_block *block = &config->blocks[setting->block];

    return (block->file == NULL || block->is_included) &&
           block->wrapper != CONFIG_WRAPPER_SCENARIO && !block->of_job;
}

// Without such a file, a scenario says nothing about the options that it does not set.
static bool has_main_file(const struct scenario *scenario)
{
    const struct config *config = scenario->flink;

    for (uint32_t i = 0; scenario->n_config_paths > 0 && i < config->n_settings; i++) {
        if (is_in_main_file(config, &config->settings[i])) {
            return true;
        }
    }
    return false;
}

static struct scenario_flink_value value_of(const struct scenario *scenario, const char *key)
{
    return scenario_flink_value(scenario->flink, scenario_flink_reader(scenario->flink, key), key);
}

static bool is_simulated(const struct scenario *scenario, const struct scenario_option *option)
{
    struct scenario_unused unused;

    return (option->flags & (SCENARIO_NOT_MODELLED | SCENARIO_NO_EFFECT)) == 0 &&
           !scenario_flink_find_unused(scenario->canonical, option->key, &unused);
}

static bool changes_option(const struct scenario *original, const struct scenario *used,
                           const struct scenario_flink_key *row)
{
    const char *key = row->option.key;
    const struct scenario_flink_value before = value_of(original, key);
    const struct scenario_flink_value after = value_of(used, key);

    if ((!before.is_set && !after.is_set) || !is_simulated(original, &row->option)) {
        return false;
    }
    // Each job may have its own folder, of which only the kind of storage is simulated.
    if (strcmp(key, KEY_STORAGE_DIR) == 0) {
        return original->config.storage.kind != used->config.storage.kind;
    }
    if (before.number != after.number || (before.text[0] == '\0') != (after.text[0] == '\0')) {
        return true;
    }
    return (row->option.type == SCENARIO_TEXT || row->option.type == SCENARIO_SPECIAL) &&
           row->read == NULL && row->words == NULL && strcmp(before.text, after.text) != 0;
}

// Returns the JVM options that have -Xrs, or NULL. Nothing else in them is simulated.
static const struct config_setting *find_xrs(const struct scenario *scenario)
{
    const struct config *config = scenario->flink;

    for (uint32_t i = 0; i < config->n_settings; i++) {
        const struct config_setting *setting = &config->settings[i];

        if (scenario_choice_index(SCENARIO_JVM_KEYS, setting->key, false) >= 0 &&
            value_of(scenario, scenario_flink_name(setting->key)).setting == setting &&
            scenario_flink_has_xrs(setting->value)) {
            return setting;
        }
    }
    return NULL;
}

// A recording has the options of its cluster, which the configuration is meant to replace. Only
// those that a job may have chosen count.
static bool loses_recorded_option(const struct scenario *used, const char *key)
{
    return !value_of(used, key).is_set &&
           (config_key_scope(key) < CONFIG_FOR_JOBMANAGER || scenario_flink_is_of_speculation(key));
}

// `setting` has the option in the job as written, or is NULL. An option that was set for this job
// alone is named first.
static void add_change(const struct scenario *original, const struct config_setting *setting,
                       const char *name, struct advise_replacement *found)
{
    const bool is_own = setting != NULL && !is_in_main_file(original->flink, setting);

    if (!is_own && !has_main_file(original)) {
        return;
    }
    if (found->changes.n_options++ == 0 || (is_own && !found->loses_own)) {
        (void)snprintf(found->changes.first, sizeof(found->changes.first), "%s", name);
    }
    found->loses_own |= is_own;
}

// "2.2" does not contradict "2.2.0".
static bool is_same_release(const char *a, const char *b)
{
    const size_t n = strlen(a) < strlen(b) ? strlen(a) : strlen(b);

    return strncmp(a, b, n) == 0 && (a[n] == '\0' || a[n] == '.') && (b[n] == '\0' || b[n] == '.');
}

// Compares the job as written with the job as it is simulated.
static void find_replacement(const struct scenario *original, const struct scenario *used,
                             struct advise_replacement *found)
{
    if (original->flink == NULL || used->flink == NULL) {
        return;
    }
    const bool has_file = has_main_file(original);
    const bool is_recorded = original->is_imported && !has_file;

    for (uint32_t i = 0; i < scenario_flink_keys_count(); i++) {
        const struct scenario_flink_key *row = scenario_flink_keys_at(i);
        const char *key = row->option.key;

        if (changes_option(original, used, row) &&
            (!is_recorded || loses_recorded_option(used, key))) {
            add_change(original, value_of(original, key).setting, key, found);
        }
    }
    if (!is_recorded && (find_xrs(original) == NULL) != (find_xrs(used) == NULL)) {
        add_change(original, find_xrs(original), "-Xrs", found);
    }
    if (!has_file) {
        return;
    }
    (void)snprintf(found->file, sizeof(found->file), "%s", original->config_paths[0]);
    if (original->flink->version[0] != '\0' &&
        !is_same_release(original->flink->version, used->flink->version)) {
        (void)snprintf(found->changes.release, sizeof(found->changes.release), "%s",
                       original->flink->version);
    }
}

// `original` is the job's scenario as written, or zeroed if that is invalid on its own.
static void find_base(struct advise_job *job, const struct scenario *original)
{
    const struct config *config = job->input.config != NULL ? job->input.config : original->cluster;
    const char *stated = config != NULL ? config->version : "";
    bool is_hardened =
        original->profile_given && original->config.profile == RECOUP_PROFILE_HARDENED;
    const char *profile = scenario_flink_profile(stated);
    if (is_hardened && job->input.keeps_profile) {
        hazard_overrides_add(&job->base, "profile=hardened");
    } else if (is_hardened || !original->profile_given) { // the advice is for Flink
        hazard_overrides_add(&job->base, "profile=%s", profile != NULL ? profile : "flink-1.20");
    }
    job->replaces_profile = is_hardened && !job->input.keeps_profile;
    if (job->replaces_profile) {
        (void)snprintf(job->note, sizeof(job->note),
                       "The advice is for Flink, so these runs do not use the profile hardened.");
    }
    if (job->input.config != NULL && !job->keeps_own_options) {
        hazard_overrides_add_config(config, job->input.config_path, &job->base);
    }
    if (scenario_flink_recovers_nothing(stated)) {
        (void)snprintf(job->note, sizeof(job->note), "Flink %.10s has no batch job recovery.",
                       stated);
    }
}

static void note_storage(struct advise_job *job, const struct scenario *original)
{
    const char *used = scenario_storage_profile(job->scenario.config.storage.kind)->name;
    for (uint32_t i = 0; job->note[0] == '\0' && i < original->n_values; i++) {
        const struct scenario_value *value = &original->values[i];
        if (strcmp(value->path, "storage.profile") == 0 && value->origin != SCENARIO_DEFAULT &&
            value->origin != SCENARIO_PRESET && strcmp(value->value, used) != 0) {
            (void)snprintf(
                job->note, sizeof(job->note),
                "The storage is %s, as in the configuration. The scenario specifies %.40s.", used,
                value->value);
        }
    }
}

// Takes over the errors of a scenario that could not be loaded.
static bool check_loaded(struct advise_job *job, int status, struct scenario *scenario)
{
    if (status == SCENARIO_INVALID) {
        job->status = ADVISE_INVALID;
        job->rejected = *scenario;
        memset(scenario, 0, sizeof(*scenario));
    }
    return scenario_or_exit(status) == SCENARIO_OK;
}

static int load(const struct advise_job *job, struct scenario *scenario)
{
    return scenario_load_with(scenario, job->input.path, job->input.overrides, job->base.sets,
                              job->base.n_sets);
}

// A key of the scenario may be valid only with the configuration, and its profile must still count.
// Errors that matter come up again in the next load. Returns whether it is valid as written.
static bool load_original(const struct advise_job *job, struct scenario *original)
{
    struct hazard_overrides sets = {0};
    if (scenario_or_exit(load(job, original)) == SCENARIO_OK) {
        return true;
    }
    scenario_release(original);
    if (job->input.config == NULL) {
        return false;
    }
    hazard_overrides_add_config(job->input.config, job->input.config_path, &sets);
    if (scenario_or_exit(scenario_load_with(original, job->input.path, job->input.overrides,
                                            sets.sets, sets.n_sets)) != SCENARIO_OK) {
        scenario_release(original);
    }
    hazard_overrides_release(&sets);
    return false;
}

// --- the failure that the sweep tunes for --------------------------------------------------------

static bool has_axis(const struct advise_job *job, const char *start)
{
    for (uint32_t i = 0; i < job->input.n_vary; i++) {
        if (util_starts_with(job->input.vary[i], start)) {
            return true;
        }
    }
    return false;
}

bool advise_job_varies(const struct advise_job *job, const char *path)
{
    char *start = util_format("%s=", path);
    bool varies = has_axis(job, start);
    free(start);
    return varies;
}

// The failure becomes the first fault. That index can mean it only if no fault of the scenario
// moves.
static bool varies_failure(const struct advise_job *job)
{
    const struct model_config *config = &job->scenario.config;
    bool keeps_indices = config->n_faults == 0 ||
                         (scenario_failure_replaces(config->faults) &&
                          scenario_count_kept_faults(&job->scenario) == config->n_faults - 1);
    return keeps_indices && job->input.failure.type != SCENARIO_FAILURE_SCENARIO &&
           !advise_job_varies(job, SCENARIO_SWEEP_FAILURE_AXIS) &&
           (has_axis(job, "faults.0.") || has_axis(job, "faults.0="));
}

static bool varies_own_failure(const struct advise_job *job)
{
    bool varies = false;
    for (uint32_t i = 0; !varies && i < job->input.n_vary; i++) {
        char *path = util_format("%.*s", (int)strcspn(job->input.vary[i], "="), job->input.vary[i]);
        varies = scenario_failure_replaces_path(&job->scenario, path);
        free(path);
    }
    return varies;
}

// A crash would drop what the user has written, or leave the bounds untested.
static bool prefers_own_faults(const struct advise_job *job, bool avoids_history)
{
    const struct scenario *scenario = &job->scenario;
    const struct model_fault *first = scenario->config.faults;
    if (scenario->config.n_faults == 0) {
        return false;
    }
    // A fault that waits for an event has no time to vary, so a crash takes its place.
    if (varies_failure(job) && has_axis(job, "faults.0.at") && model_fault_follows_event(first)) {
        return false;
    }
    return varies_own_failure(job) || (scenario->config.history.has_start && !avoids_history) ||
           advise_job_varies(job, "history-start") ||
           (scenario_failure_changes(scenario, &job->input.failure) &&
            (scenario_has_many_failures(scenario) || scenario->n_statistical_bounds > 0 ||
             scenario_failure_replaces_override(scenario)));
}

// Whether all starts of a schedule may be too far from the next failure. Only runs show how long
// the job takes.
static bool may_avoid_history(const struct advise_job *job)
{
    const struct model_history *history = &job->scenario.config.history;

    return history->every_ns > 0 && history->sampling == MODEL_SAMPLING_WEIGHTED &&
           history->entries[0].lead_ns >= job->context.job.min_duration_ns;
}

// `check` tests a limit under every failure type, so it could reject the best file after a crash.
static bool compares_files_with_limit(const struct advise_job *job)
{
    return job->input.n_vary == 1 && advise_job_varies(job, SCENARIO_SWEEP_CONFIG_AXIS) &&
           hazard_find_limit(&job->context) != NULL;
}

// `own` are the outcomes with the scenario's faults, or zeroed if no runs were needed.
static void choose_failure(struct advise_job *job, const struct run_outcomes *own)
{
    const bool avoids_history = own->is_weighted && own->weighted_hits == 0;

    if (job->input.chooses_failure && compares_files_with_limit(job)) {
        job->input.failure.is_all = true;
    } else if (advise_job_varies(job, "faults") ||
               (job->input.chooses_failure && prefers_own_faults(job, avoids_history))) {
        job->input.failure.type = SCENARIO_FAILURE_SCENARIO;
    }
    job->varies_failure = varies_failure(job);
}

enum advise_status advise_job_settle_failure(struct advise_job *job)
{
    struct run_outcomes own = {0};

    if (job->input.chooses_failure && may_avoid_history(job)) {
        const struct advise_cells cells = advise_simulate(job, &(struct advise_variant){0},
                                                          ADVISE_ONLY(SCENARIO_FAILURE_SCENARIO));

        own = advise_summarize(job, cells.of[SCENARIO_FAILURE_SCENARIO]).outcomes;
    }
    choose_failure(job, &own);
    return job->status;
}

// --- the job -------------------------------------------------------------------------------------

enum advise_status advise_job_open(struct advise_job *job, const struct advise_input *input)
{
    *job = (struct advise_job){
        .input = *input, .context = hazard_context_of_config(input->config), .fleet.n_jobs = 1};
    if (input->path != NULL) {
        struct scenario original = {0};
        job->cache = experiment_cache_create(CACHE_BYTES);
        job->needs_config = !load_original(job, &original);
        // A fleet requires a configuration, so it has no other way to advise its jobs as written.
        job->keeps_own_options = !job->needs_config && input->is_in_fleet &&
                                 extends_config(original.cluster, input->config);
        find_base(job, &original);
        job->n_common = job->base.n_sets;
        if (check_loaded(job, load(job, &job->scenario), &job->scenario)) {
            job->context = hazard_context_of_scenario(&job->scenario);
            job->input.rates.workers_per_node = job->scenario.config.cluster.workers_per_node;
            if (job->input.rates.period_ns == 0) {
                job->input.rates.period_ns = job->scenario.config.history.every_ns;
            }
            note_storage(job, &original);
            if (input->is_in_fleet && !job->keeps_own_options) {
                find_replacement(&original, &job->scenario, &job->replacement);
            }
        }
        scenario_release(&original);
    }
    job->context.today = input->today;
    job->input.accepts_duplicates &= hazard_find_limit(&job->context) == NULL;
    job->context.accepts_duplicates = job->input.accepts_duplicates;
    if (input->config != NULL) {
        job->context.config_path = input->config->path;
    }
    return job->status;
}

void advise_job_release(struct advise_job *job)
{
    advise_cells_release(job);
    experiment_cache_destroy(job->cache);
    job->cache = NULL;
    hazard_overrides_release(&job->base);
    scenario_release(&job->scenario);
    scenario_release(&job->rejected);
}

// --- variants ------------------------------------------------------------------------------------

// Flink rejects a renew-deadline above the lease, so a raised one goes with the fix that it rests
// on.
static bool omits_needed_lease(const struct advise_variant *variant)
{
    return variant->omitted == hazard_find("K8S-RACE") &&
           hazard_plan_option(variant->plan, KEY_RENEW_DEADLINE) != NULL;
}

uint32_t advise_few_runs(const struct advise_job *job)
{
    const uint32_t least = job->fleet.n_jobs > 1 ? ADVISE_FLEET_RUNS : ADVISE_RUNS;

    return job->input.has_given_seeds && job->input.seeds > least ? job->input.seeds : least;
}

// The runs of several jobs are pooled. Their share has few steps, so that a further job seldom
// makes the stored runs of the others useless.
static uint32_t share_runs(const struct advise_job *job, uint32_t runs)
{
    const uint32_t n = job->fleet.n_jobs;
    const uint32_t share = runs / (n >= 10 ? 10 : n >= 2 ? 2 : 1);

    return share > advise_few_runs(job) ? share : advise_few_runs(job);
}

uint32_t advise_many_runs(const struct advise_job *job)
{
    return share_runs(job, ADVISE_MANY_RUNS);
}

uint32_t advise_most_runs(const struct advise_job *job)
{
    return share_runs(job, ADVISE_MOST_RUNS);
}

uint32_t advise_variant_runs(const struct advise_job *job, const struct advise_variant *variant)
{
    return variant->runs > 0 ? variant->runs : advise_few_runs(job);
}

bool advise_has_history(const struct advise_job *job)
{
    return job->scenario.config.history.is_random && job->fleet.simulate == NULL;
}

bool advise_job_has_history(const struct advise_job *job, uint32_t index)
{
    return job->fleet.histories != NULL ? job->fleet.histories[index].is_random
                                        : advise_has_history(job);
}

bool advise_has_month(const struct advise_job *job)
{
    return job->input.rates.types != 0 || advise_has_history(job);
}

bool advise_can_compact(const struct model_stage *stage, uint32_t input)
{
    const char *sink = stage->sink_connector;
    return stage->commits && (sink == NULL || strcmp(sink, SCENARIO_FILESYSTEM) == 0) &&
           stage->inputs[input].exchange == RECOUP_POINTWISE;
}

void advise_add_compaction(const struct model_config *config, struct hazard_overrides *overrides)
{
    for (uint32_t i = 0; i < config->n_stages; i++) {
        for (uint32_t k = 0; k < config->stages[i].n_inputs; k++) {
            if (advise_can_compact(&config->stages[i], k)) {
                hazard_overrides_add(
                    overrides, "job.stages.%" PRIu32 ".inputs.%" PRIu32 ".exchange=all-to-all", i,
                    k);
            }
        }
    }
}

const struct advise_rates *advise_variant_rates(const struct advise_job *job,
                                                const struct advise_variant *variant)
{
    return variant->rates != NULL ? variant->rates : &job->input.rates;
}

void advise_variant_overrides(const struct advise_job *job, const struct advise_variant *variant,
                              struct hazard_overrides *overrides)
{
    for (uint32_t i = 0; i < job->base.n_sets; i++) {
        hazard_overrides_add(overrides, "%s", job->base.sets[i]);
    }
    for (uint32_t i = 0; variant->plan != NULL && i < variant->plan->n_findings; i++) {
        if (variant->plan->findings[i].hazard != variant->omitted) {
            hazard_overrides_add_fix(overrides, &job->context, &variant->plan->findings[i].fix);
        }
    }
    if (omits_needed_lease(variant)) {
        hazard_overrides_add(
            overrides, "config." KEY_RENEW_DEADLINE "=%s",
            scenario_flink_value(job->context.config, CONFIG_MASTER, KEY_RENEW_DEADLINE).text);
    }
    if (variant->extra != NULL) {
        hazard_overrides_add_fix(overrides, &job->context, variant->extra);
    }
    if (variant->slots > 0) {
        const struct model_cluster *cluster = &job->scenario.config.cluster;
        hazard_overrides_add(overrides, "cluster.slots=%" PRIu32, variant->slots);
        hazard_overrides_add(overrides, "cluster.workers=%" PRIu32,
                             cluster->workers * cluster->slots / variant->slots);
    }
    if (variant->compacts) {
        advise_add_compaction(&job->scenario.config, overrides);
    }
    // The job's own overrides can add faults, or change one by its index.
    if (variant->lacks_faults) {
        hazard_overrides_add(overrides, "faults=[]");
    }
    if (variant->set != NULL) {
        hazard_overrides_add(overrides, "%s", variant->set);
    }
}

static bool is_replaced(const struct hazard_overrides *overrides, uint32_t index)
{
    const size_t size = strcspn(overrides->sets[index], "=") + 1;

    for (uint32_t i = index + 1; i < overrides->n_sets; i++) {
        if (strncmp(overrides->sets[i], overrides->sets[index], size) == 0) {
            return true;
        }
    }
    return false;
}

char *advise_variant_options(const struct advise_job *job, const struct advise_variant *variant)
{
    struct hazard_overrides sets = {0};
    struct util_text text = {0};
    struct util_json json;

    advise_variant_overrides(job, variant, &sets);
    util_json_init(&json, &text);
    util_json_object(&json);
    for (uint32_t i = 0; i < sets.n_sets; i++) {
        struct util_text set = {0};

        if (i >= job->n_common && !is_replaced(&sets, i)) {
            scenario_set_redact(&set, sets.sets[i]);
            const size_t size = strcspn(util_text_string(&set), "=");

            set.data[size] = '\0';
            util_json_put_string(&json, set.data, set.data + size + 1);
        }
        util_text_release(&set);
    }
    util_json_end_object(&json);
    hazard_overrides_release(&sets);
    (void)util_text_string(&text);
    return text.data;
}

// --- experiments ---------------------------------------------------------------------------------

bool advise_job_plan(struct advise_job *job, const struct advise_variant *variant,
                     struct experiment_design experiment, struct experiment_table *table)
{
    struct scenario_overrides overrides = *job->input.overrides;
    struct hazard_overrides sets = {0};
    struct scenario *invalid = NULL;

    memset(table, 0, sizeof(*table));
    if (job->status != ADVISE_OK) {
        return false;
    }
    overrides.seed_given = true;
    overrides.seed = job->scenario.config.seed;
    advise_variant_overrides(job, variant, &sets);
    experiment.path = job->input.path;
    experiment.overrides = &overrides;
    experiment.sets = sets.sets;
    experiment.n_sets = sets.n_sets;
    experiment.runs = advise_variant_runs(job, variant);
    experiment.needs_findings = variant->needs_records;
    const int status = experiment_load(table, &experiment, &invalid);

    hazard_overrides_release(&sets);
    table->cache = experiment.sequences == NULL ? job->cache : NULL; // those never repeat
    table->omits_fingerprints = true;
    return check_loaded(job, status, invalid);
}

bool advise_job_load(struct advise_job *job, const struct advise_variant *variant,
                     enum scenario_failure_type type, struct scenario *scenario)
{
    const struct scenario_failure failure = {.type = type};
    struct experiment_table table;
    const bool is_loaded = advise_job_plan(
        job, variant, (struct experiment_design){.failures = &failure, .n_failures = 1}, &table);

    *scenario = (struct scenario){0};
    if (is_loaded) {
        *scenario = table.cases[0].scenario;
        table.cases[0].scenario = (struct scenario){0};
    }
    experiment_release(&table);
    return is_loaded;
}

void advise_job_execute(struct advise_job *job, struct experiment_table *table)
{
    job->status = job->input.execute(job->input.execute_context, table);
}
