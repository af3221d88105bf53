// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/play/settings.h"

#include <stdio.h>
#include <string.h>

#include "loader/failure.h"
#include "loader/options.h"
#include "loader/units.h"
#include "models/run.h"
#include "sim/arena.h"
#include "sim/assert.h"
#include "util/memory_limit.h"

#define CONFIG "config."
#define POLICY "config.recoup."

// What counts of a run when two are compared.
struct outcome {
    bool known;
    enum model_job_state state;
    int64_t makespan_ns;
    int64_t lost_ns;
};

struct cell {
    const char *path;
    const struct scenario_overrides *overrides;
    struct sim_arena arena;
    struct outcome base;
};

static struct outcome simulate(struct cell *cell, const struct model_config *config)
{
    struct model_run_options options = {.invariants = MODEL_INVARIANTS_OFF};
    struct model_result result = {.n_stages = 0};
    struct outcome outcome = {.known = false};

    if (model_run_pair(config, &options, &cell->arena, &result, NULL) == 0) {
        outcome = (struct outcome){true, result.state, result.makespan_ns, result.lost_ns};
    }
    model_result_release(&result);
    return outcome;
}

// The run with more overrides; unknown where the scenario refuses them.
static struct outcome simulate_sets(struct cell *cell, const char *const *sets, uint32_t n_sets)
{
    struct outcome outcome = {.known = false};
    struct scenario scenario;

    if (scenario_or_exit(scenario_load_with(&scenario, cell->path, cell->overrides, sets,
                                            n_sets)) == SCENARIO_OK) {
        outcome = simulate(cell, &scenario.config);
    }
    scenario_release(&scenario);
    return outcome;
}

static struct outcome simulate_with(struct cell *cell, const char *setting, const char *value)
{
    char set[256];
    const char *const sets[] = {set};

    (void)snprintf(set, sizeof(set), "%s=%s", setting, value);
    return simulate_sets(cell, sets, 1);
}

static int64_t distance(int64_t a, int64_t b)
{
    return a > b ? a - b : b - a;
}

// Fills the steps; false when the value has fewer than three, or is of another kind.
static bool make_steps(const struct scenario_value *value, struct play_setting *setting)
{
    static const uint32_t times[PLAY_STEPS] = {1, 1, 1, 1, 2, 4, 8};
    static const uint32_t parts[PLAY_STEPS] = {8, 4, 2, 1, 1, 1, 1};
    const struct scenario_option *row;
    uint32_t n = 0;

    if (strncmp(value->path, CONFIG, strlen(CONFIG)) != 0 ||
        strncmp(value->path, POLICY, strlen(POLICY)) == 0) {
        return false;
    }
    row = scenario_options_find(SCENARIO_SECTION_CONFIG, value->path + strlen(CONFIG));
    if (row == NULL || (row->flags & (SCENARIO_NOT_MODELLED | SCENARIO_NO_EFFECT)) != 0 ||
        (row->type != SCENARIO_DURATION && row->type != SCENARIO_SIZE)) {
        return false;
    }
    memset(setting, 0, sizeof(*setting));
    setting->path = value->path;
    setting->n_steps = PLAY_STEPS;
    for (uint32_t i = 0; i < PLAY_STEPS; i++) {
        if (times[i] == parts[i]) {
            (void)snprintf(setting->steps[i], SCENARIO_VALUE_TEXT, "%s", value->value);
            setting->now = setting->advised = i;
            n++;
        } else if (scenario_value_scale(value->value, times[i], parts[i], setting->steps[i])) {
            n++;
        }
    }
    return n == PLAY_STEPS;
}

// Whether a setting matters at all.
static bool moves(struct cell *cell, struct play_setting *setting)
{
    bool any = false;

    for (uint32_t i = 1; i < PLAY_STEPS; i += PLAY_STEPS - 3) {
        struct outcome other = simulate_with(cell, setting->path, setting->steps[i]);
        int64_t moved = distance(other.makespan_ns, cell->base.makespan_ns);

        if (other.known &&
            (other.state != cell->base.state || moved > 0 || other.lost_ns != cell->base.lost_ns)) {
            any = true;
            // A job that ends otherwise is moved by more than any delay.
            moved = other.state != cell->base.state ? INT64_MAX : moved;
            setting->moves_ns = moved > setting->moves_ns ? moved : setting->moves_ns;
        }
    }
    return any;
}

// A tuned value was chosen over many runs, and may not matter in the one that the page opens with.
static bool is_tuned(const struct hazard_report *plan, const char *key)
{
    for (uint32_t i = 0; i < plan->n_findings; i++) {
        const struct hazard_finding *finding = &plan->findings[i];

        for (uint32_t k = 0; k < finding->fix.n_options; k++) {
            if (finding->hazard == hazard_find("TUNING") &&
                strcmp(finding->fix.options[k].key, key) == 0) {
                return true;
            }
        }
    }
    return false;
}

// Keeps `settings` sorted by what they move; the last one falls out when there is no room.
static uint32_t insert(struct play_setting *settings, uint32_t n,
                       const struct play_setting *setting)
{
    uint32_t at = n;

    while (at > 0 && settings[at - 1].moves_ns < setting->moves_ns) {
        at--;
    }
    if (at == PLAY_SETTINGS_MAX) {
        return n;
    }
    if (n < PLAY_SETTINGS_MAX) {
        n++;
    }
    memmove(&settings[at + 1], &settings[at], (n - at - 1) * sizeof(*settings));
    settings[at] = *setting;
    return n;
}

uint32_t play_settings(const struct scenario *scenario, const char *path,
                       const struct scenario_overrides *overrides, const struct hazard_report *plan,
                       struct play_setting settings[PLAY_SETTINGS_MAX])
{
    // The page of a scenario without faults opens with this crash.
    const struct scenario_failure crash = {.type = SCENARIO_FAILURE_KILLED, .at = "50%"};
    struct scenario_overrides shown = *overrides;
    struct cell cell = {.path = path, .overrides = &shown};
    struct play_setting setting;
    uint32_t n = 0;

    sim_arena_init(&cell.arena, util_memory_share(1));
    shown.failure = scenario->config.n_faults == 0 ? &crash : overrides->failure;
    cell.base = simulate_sets(&cell, NULL, 0);
    for (uint32_t i = 0; cell.base.known && i < scenario->n_values; i++) {
        if (!make_steps(&scenario->values[i], &setting)) {
            continue;
        }
        if (is_tuned(plan, setting.path + strlen(CONFIG))) {
            setting.moves_ns = INT64_MAX;
        } else if (!moves(&cell, &setting)) {
            continue;
        }
        n = insert(settings, n, &setting);
    }
    sim_arena_release(&cell.arena);
    return n;
}

// A slider's values are all durations or all sizes.
static int64_t amount_of(const struct play_setting *setting, const char *value)
{
    const struct scenario_option *option =
        scenario_options_find(SCENARIO_SECTION_CONFIG, setting->path + strlen(CONFIG));
    int64_t amount = 0;
    const enum scenario_units result = option->type == SCENARIO_DURATION
                                           ? scenario_units_duration(value, &amount)
                                           : scenario_units_size(value, &amount);

    SIM_ASSERT(result == SCENARIO_UNITS_OK);
    return amount;
}

void play_add_advised(struct play_setting *setting, const char *value)
{
    const int64_t amount = amount_of(setting, value);
    uint32_t at = 0;

    while (at < setting->n_steps && amount_of(setting, setting->steps[at]) < amount) {
        at++;
    }
    if (at == setting->n_steps || amount_of(setting, setting->steps[at]) > amount) {
        SIM_ASSERT(setting->n_steps == PLAY_STEPS);
        memmove(setting->steps + at + 1, setting->steps + at,
                (setting->n_steps - at) * sizeof(setting->steps[0]));
        setting->n_steps++;
        setting->now += at <= setting->now;
    }
    (void)snprintf(setting->steps[at], SCENARIO_VALUE_TEXT, "%s", value);
    setting->advised = at;
}
