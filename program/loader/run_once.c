// SPDX-License-Identifier: GPL-3.0-or-later
#include "loader/run_once.h"

#include <errno.h>

#include "models/run.h"
#include "sim/error.h"
#include "util/allocate.h"

static bool load(const struct scenario_run_once *trial, struct scenario *scenario,
                 struct util_text *errors)
{
    int status = trial->text == NULL ? scenario_load(scenario, trial->path, &trial->overrides)
                                     : scenario_parse(scenario, trial->path, trial->text->data,
                                                      trial->text->size, &trial->overrides);

    for (uint32_t i = 0; i < scenario->n_errors; i++) {
        run_print_message(errors, &scenario->errors[i], NULL);
    }
    return scenario_or_exit(status) == SCENARIO_OK;
}

bool scenario_trial_run(const struct scenario_run_once *trial, struct model_result *result,
                        int64_t *faultless_ns, struct util_text *errors)
{
    struct model_run_options options = {.invariants = MODEL_INVARIANTS_OFF};
    struct scenario scenario;
    int error;

    if (!load(trial, &scenario, errors)) {
        scenario_release(&scenario);
        return false;
    }
    if (trial->replace_faults && scenario.config.n_faults > 0) {
        // The loader appends the faults of the overrides to the scenario's own.
        scenario.config.faults += scenario.config.n_faults - trial->overrides.n_faults;
        scenario.config.n_faults = trial->overrides.n_faults;
    }
    errno = 0;
    error = model_run_pair(&scenario.config, &options, trial->arena, result, faultless_ns);
    // Callers blame a failed trial on its input, which is right only for the arena's own limit.
    if (error == SIM_ENOMEM && errno == ENOMEM) {
        util_out_of_memory();
    }
    if (error != 0) {
        struct scenario_message message = {.file = trial->path,
                                           .text = error == SIM_ENOMEM
                                                       ? "the scenario is too large to simulate on "
                                                         "this machine"
                                                       : sim_strerror(error)};

        run_print_message(errors, &message, NULL);
    }
    scenario_release(&scenario);
    return error == 0;
}
