// SPDX-License-Identifier: GPL-3.0-or-later
#include "loader/run_once.h"

#include <errno.h>

#include "models/run.h"
#include "sim/error.h"
#include "util/allocate.h"

static bool load(const struct scenario_run_once *request, struct scenario *scenario,
                 struct util_text *errors)
{
    int status = request->text == NULL
                     ? scenario_load(scenario, request->path, &request->overrides)
                     : scenario_parse(scenario, request->path, request->text->data,
                                      request->text->size, &request->overrides);

    for (uint32_t i = 0; i < scenario->n_errors; i++) {
        run_print_message(errors, &scenario->errors[i], NULL);
    }
    return scenario_or_exit(status) == SCENARIO_OK;
}

bool scenario_run_once(const struct scenario_run_once *request, struct model_result *result,
                       int64_t *faultless_ns, struct util_text *errors)
{
    struct model_run_options options = {.invariants = MODEL_INVARIANTS_OFF};
    struct scenario scenario;
    int error;

    if (!load(request, &scenario, errors)) {
        scenario_release(&scenario);
        return false;
    }
    if (request->replace_faults && scenario.config.n_faults > 0) {
        // The loader appends the faults of the overrides to the scenario's own.
        scenario.config.faults += scenario.config.n_faults - request->overrides.n_faults;
        scenario.config.n_faults = request->overrides.n_faults;
    }
    errno = 0;
    error = model_run_pair(&scenario.config, &options, request->arena, result, faultless_ns);
    // Callers blame a failed run on its input, which is right only for the arena's own limit.
    if (error == SIM_ENOMEM && errno == ENOMEM) {
        util_out_of_memory();
    }
    if (error != 0) {
        struct scenario_message message = {.file = request->path,
                                           .text = error == SIM_ENOMEM
                                                       ? "the scenario is too large to simulate on "
                                                         "this machine"
                                                       : sim_strerror(error)};

        run_print_message(errors, &message, NULL);
    }
    scenario_release(&scenario);
    return error == 0;
}
