// SPDX-License-Identifier: GPL-3.0-or-later
#include "tuning/shared_fixes.h"

#include <string.h>

#include "hazards/check.h"
#include "hazards/keys.h"
#include "loader/flink_keys.h"
#include "util/shell.h"

#define COMMANDS_MAX 8u

struct basis { // on which a whole group of fixes depends
    int ha;
    bool recovers; // with the fixes
};

static struct basis basis_of(const struct advise_job *job, const struct scenario *scenario)
{
    struct hazard_context context = hazard_context_of_scenario(scenario);
    struct hazard_check check = {.context = &context};
    struct hazard_report plan = {0};

    context.today = job->context.today;
    context.accepts_duplicates = job->context.accepts_duplicates;
    hazard_plan(&context, NULL, &plan);
    context.applied = &plan;
    const struct basis basis = {(int)scenario->config.ha.kind, hazard_recovers(&check)};

    hazard_report_release(&plan);
    return basis;
}

static void add_sets(const struct scenario_axis *axis, uint32_t value,
                     struct hazard_overrides *sets)
{
    hazard_overrides_add(sets, "%s=%s", axis->path, axis->values[value].text);
    for (uint32_t i = 0; i < axis->n_with; i++) {
        hazard_overrides_add(sets, "%s=%s", axis->with_paths[i], axis->values[value].with_texts[i]);
    }
}

// A value that is not valid by itself gets `own`, and the sweep reports its errors.
static struct basis basis_of_value(const struct advise_job *job, const struct scenario_axis *axis,
                                   uint32_t value, struct basis own)
{
    struct hazard_overrides sets = {0};
    struct scenario scenario;

    advise_variant_overrides(job, &(struct advise_variant){0}, &sets);
    add_sets(axis, value, &sets);
    const int status = scenario_or_exit(scenario_load_with(
        &scenario, job->input.path, job->input.overrides, sets.sets, sets.n_sets));
    const struct basis basis = status == SCENARIO_OK ? basis_of(job, &scenario) : own;

    scenario_release(&scenario);
    hazard_overrides_release(&sets);
    return basis;
}

// Rules already rule out a harmful value of a setting. A preset or a profile asks how the same
// options fare on another platform or release.
static bool describes_job(const struct scenario_axis *axis)
{
    return !scenario_path_is_setting(axis->path) && !axis->sampled &&
           strcmp(axis->path, SCENARIO_SWEEP_FAILURE_AXIS) != 0 &&
           strcmp(axis->path, "preset") != 0 && strcmp(axis->path, "profile") != 0;
}

// Returns why the values of an axis need different fixes, as a clause; or NULL.
static const char *find_reason(const struct advise_job *job, const struct scenario_axis *axis)
{
    static const char other_ha[] = "each type of high availability needs its own fixes";
    const char *key = scenario_flink_key_of_path(axis->path);

    if (key != NULL && strcmp(key, KEY_HA_TYPE) == 0) {
        return other_ha;
    }
    if (!describes_job(axis)) {
        return NULL;
    }
    const struct basis own = basis_of(job, &job->scenario);

    for (uint32_t v = 0; v < axis->n_values; v++) {
        const struct basis other = basis_of_value(job, axis, v, own);

        if (other.ha != own.ha) {
            return other_ha;
        }
        if (other.recovers != own.recovers) {
            return "its value decides whether the job may have job recovery";
        }
    }
    return NULL;
}

static void add_command(const struct advise_job *job, const struct scenario_axis *axis,
                        uint32_t value, struct util_text *text)
{
    struct hazard_overrides sets = {0};

    add_sets(axis, value, &sets);
    util_text_add(text, "\n  recoup sweep ");
    util_shell_file(text, job->input.path);
    for (uint32_t i = 0; i < sets.n_sets; i++) {
        util_text_add(text, " --set ");
        util_shell_word(text, sets.sets[i]);
    }
    hazard_overrides_release(&sets);
}

bool tuning_can_share_fixes(const struct advise_job *job, const struct scenario_sweep *sweep,
                            struct util_text *problem)
{
    for (uint32_t a = 0; a < sweep->n_axes; a++) {
        const struct scenario_axis *axis = &sweep->axes[a];
        const char *reason = find_reason(job, axis);

        if (reason == NULL) {
            continue;
        }
        util_text_format(problem,
                         "a sweep with fixes cannot vary %s, because %s. Sweep each value by "
                         "itself, with your other options:",
                         axis->path, reason);
        for (uint32_t v = 0; v < axis->n_values && v < COMMANDS_MAX; v++) {
            add_command(job, axis, v, problem);
        }
        return false;
    }
    return true;
}
