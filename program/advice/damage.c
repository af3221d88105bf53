// SPDX-License-Identifier: GPL-3.0-or-later
#include "advice/damage.h"

#include <math.h>

#define WINDOW_SHARE_MAX 0.1 // of the job's duration

// Returns 0 if Flink chooses the parallelism of a writer, and no record shows it.
static uint32_t count_writers(const struct model_config *config)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < config->n_stages; i++) {
        const struct model_stage *stage = &config->stages[i];
        const uint32_t parallelism =
            stage->parallelism != 0 ? stage->parallelism : stage->recorded_parallelism;

        if (stage->is_writer && parallelism == 0) {
            return 0;
        }
        n += stage->is_writer ? parallelism : 0;
    }
    return n;
}

// A fix can change the parallelism.
static uint32_t count_writers_of(struct advise_job *job, const struct advise_variant *variant)
{
    struct scenario scenario;
    const uint32_t n = advise_job_load(job, variant, SCENARIO_FAILURE_NONE, &scenario)
                           ? count_writers(&scenario.config)
                           : 0;

    scenario_release(&scenario);
    return n;
}

static enum advice_damage_kind kind_of(const struct run_observation *run)
{
    if (run->lacks_rows) {
        return ADVICE_DAMAGE_MISSING;
    }
    return run->outcome == MODEL_OUTCOME_WRONG_OUTPUT ? ADVICE_DAMAGE_REPEATED : ADVICE_DAMAGE_LEFT;
}

// Returns the only stage without a consumer, or NULL.
static const struct model_stage *find_last_stage(const struct model_config *config)
{
    const struct model_stage *last = NULL;

    for (uint32_t i = 0; i < config->n_stages; i++) {
        bool has_consumer = false;

        for (const struct model_stage *s = config->stages; s < config->stages + config->n_stages;
             s++) {
            for (uint32_t k = 0; k < s->n_inputs; k++) {
                has_consumer |= s->inputs[k].stage == i;
            }
        }
        if (!has_consumer && last != NULL) {
            return NULL;
        }
        last = has_consumer ? last : &config->stages[i];
    }
    return last;
}

// The sink's last stage gives the least window, and the runs show whether it begins earlier.
static double find_window_ns(const struct advise_job *job, const struct advise_cells *cells)
{
    const struct model_stage *last = find_last_stage(&job->scenario.config);
    double duration_ns = 0;

    if (last == NULL || !(last->commits || last->writes_directly)) {
        return 0;
    }
    double window_ns = (double)sim_law_mean_approximate(&last->duration);

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_SCENARIO; type++) {
        const struct database_runs *runs = advise_cell_runs(cells->of[type], 0);

        for (const struct run_observation *run = runs->runs; run < runs->runs + runs->n; run++) {
            const double usual_ns = (double)run->costs[RUN_COST_FAULTLESS];

            duration_ns = fmax(duration_ns, usual_ns);
            if (run->outcome == MODEL_OUTCOME_WRONG_OUTPUT) {
                window_ns = fmax(window_ns, usual_ns * (1 - ldexp(run->position, -32)));
            }
        }
    }
    // The scenario's own faults come at other times than the failure that a run adds.
    return window_ns <= WINDOW_SHARE_MAX * duration_ns &&
                   scenario_count_kept_faults(&job->scenario) == 0
               ? window_ns
               : 0;
}

struct advice_damage advice_measure_damage(struct advise_job *job,
                                           const struct advise_variant *variant,
                                           const struct advise_cells *cells)
{
    struct advice_damage damage = {0};
    uint32_t largest = 0;
    bool counts_writers = true;

    if (job->fleet.simulate != NULL) {
        return damage;
    }
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct database_runs *runs = advise_cell_runs(cells->of[type], 0);

        for (const struct run_observation *run = runs->runs; run < runs->runs + runs->n; run++) {
            const enum advice_damage_kind kind = kind_of(run);
            struct advice_damage_size *size = &damage.of[kind];

            if (!run->has_wrong_output || run->damaged == 0) {
                continue;
            }
            size->mean += (run->damaged - size->mean) / ++size->runs;
            size->largest = run->damaged > size->largest ? run->damaged : size->largest;
            if (kind != ADVICE_DAMAGE_MISSING) {
                largest = size->largest > largest ? size->largest : largest;
                counts_writers &= kind == ADVICE_DAMAGE_LEFT ||
                                  run->cause == MODEL_ROOT_SINK_TWICE ||
                                  run->cause == MODEL_ROOT_RESUBMITTED;
            }
        }
    }
    const uint32_t writers = counts_writers && largest > 0 ? count_writers_of(job, variant) : 0;

    damage.window_ns = find_window_ns(job, cells);
    damage.writers = writers >= largest ? writers : 0;
    return damage;
}
