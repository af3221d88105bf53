// SPDX-License-Identifier: GPL-3.0-or-later
//
// The reader of sweeps. Input: a sweep as text; slashes are taken out of it, so that its scenario
// is one of those beside it.
//
// Whatever it says: it is a sweep or has errors; each of its points is a scenario with a key of its
// own values, and the same text gives the same points.
#include <stdlib.h>
#include <string.h>

#include "fuzz.h"
#include "fuzz_text.h"
#include "loader/sweep/sweep.h"

static void check_points(const struct scenario_sweep *sweep, const struct scenario_sweep *again)
{
    FUZZ_REQUIRE(sweep->n_points > 0 && sweep->n_points <= SCENARIO_SWEEP_POINTS_MAX);
    FUZZ_REQUIRE(sweep->n_points == again->n_points);
    for (uint32_t i = 0; i < sweep->n_points; i++) {
        FUZZ_REQUIRE(strlen(sweep->points[i].key) == SCENARIO_SWEEP_KEY_SIZE - 1);
        FUZZ_REQUIRE(strcmp(sweep->points[i].key, again->points[i].key) == 0);
        for (uint32_t a = 0; a < sweep->n_axes; a++) {
            FUZZ_REQUIRE(sweep->points[i].values[a] < sweep->axes[a].n_values);
        }
    }
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct scenario_sweep sweep;
    struct scenario_sweep again;
    struct scenario scenario;
    char *text = fuzz_text(data, size);
    int error = scenario_sweep_parse(&sweep, FUZZ_TEXT_FILE, text, size);

    FUZZ_REQUIRE(error == SCENARIO_OK || error == SCENARIO_INVALID);
    FUZZ_REQUIRE((error == SCENARIO_OK) == (sweep.n_errors == 0));
    fuzz_messages(sweep.errors, sweep.n_errors);
    fuzz_messages(sweep.warnings, sweep.n_warnings);
    if (error == SCENARIO_OK) {
        FUZZ_REQUIRE(scenario_sweep_parse(&again, FUZZ_TEXT_FILE, text, size) == SCENARIO_OK);
        check_points(&sweep, &again);
        scenario_sweep_release(&again);
        FUZZ_REQUIRE(scenario_point_load(&sweep, &sweep.points[0], 1, &scenario) == SCENARIO_OK);
        scenario_release(&scenario);
    }
    scenario_sweep_release(&sweep);
    free(text);
    return 0;
}
