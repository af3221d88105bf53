// SPDX-License-Identifier: GPL-3.0-or-later
//
// A planted change of behaviour, as a careless commit would make it: the pause between snapshots is
// ten times as long as it was told to be. Linked in front of the model with --wrap, so that the
// invariants see the same pause and only a baseline can notice the change.
#include "models/run.h"

int __real_model_run(const struct model_config *config, const struct model_run_options *options,
                     struct sim_arena *arena, struct model_result *result);
int __wrap_model_run(const struct model_config *config, const struct model_run_options *options,
                     struct sim_arena *arena, struct model_result *result);
int __real_model_run_pair(const struct model_config *config,
                          const struct model_run_options *options, struct sim_arena *arena,
                          struct model_result *result, int64_t *faultless_makespan_ns);
int __wrap_model_run_pair(const struct model_config *config,
                          const struct model_run_options *options, struct sim_arena *arena,
                          struct model_result *result, int64_t *faultless_makespan_ns);

int __wrap_model_run(const struct model_config *config, const struct model_run_options *options,
                     struct sim_arena *arena, struct model_result *result)
{
    struct model_config planted = *config;

    planted.options.snapshot_min_pause_ns *= 10;
    return __real_model_run(&planted, options, arena, result);
}

int __wrap_model_run_pair(const struct model_config *config,
                          const struct model_run_options *options, struct sim_arena *arena,
                          struct model_result *result, int64_t *faultless_makespan_ns)
{
    struct model_config planted = *config;

    planted.options.snapshot_min_pause_ns *= 10;
    return __real_model_run_pair(&planted, options, arena, result, faultless_makespan_ns);
}
