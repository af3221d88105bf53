// SPDX-License-Identifier: GPL-3.0-or-later
//
// Conditions over the axes of a sweep. Input: the condition.
//
// Whatever it says: it is a condition or has errors; it holds for a point or does not, and its
// opposite is true where it is false.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "fuzz.h"
#include "fuzz_text.h"
#include "loader/sweep/sweep.h"

static const char sweep_text[] =
    "version: 1\nname: where\nabout: Axes of each kind.\nscenario: tiny.yaml\n"
    "axes:\n"
    "  - {path: config.job-event.store.write-buffer.flush-interval, values: [1 s, 1 min]}\n"
    "  - {path: config.job-event.store.write-buffer.size, values: [1 kb, 1 mb]}\n"
    "  - {path: storage, values: [hdfs, s3], name: store}\n"
    "replications: 1\n";

// "not (CONDITION)" is a condition, too, unless that makes it too long or too deep.
static void check_opposite(const struct scenario_where *where, const struct scenario_sweep *sweep,
                           const char *text)
{
    struct scenario_where opposite;
    size_t size = strlen(text) + sizeof("not ()");
    char *negated = malloc(size);

    FUZZ_REQUIRE(negated != NULL);
    (void)snprintf(negated, size, "not (%s)", text);
    if (scenario_where_parse(&opposite, sweep, "--where", negated) == SCENARIO_OK) {
        for (uint32_t i = 0; i < sweep->n_points; i++) {
            FUZZ_REQUIRE(scenario_where_holds(where, &sweep->points[i]) !=
                         scenario_where_holds(&opposite, &sweep->points[i]));
        }
    }
    scenario_where_release(&opposite);
    free(negated);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct scenario_sweep sweep; // for all inputs: reading it takes longer than they do
    struct scenario_where where;
    char *text = fuzz_text(data, size);
    int error;

    if (sweep.n_points == 0) {
        FUZZ_REQUIRE(scenario_sweep_parse(&sweep, FUZZ_TEXT_FILE, sweep_text,
                                          sizeof(sweep_text) - 1) == SCENARIO_OK);
    }
    error = scenario_where_parse(&where, &sweep, "--where", text);
    FUZZ_REQUIRE(error == SCENARIO_OK || error == SCENARIO_INVALID);
    FUZZ_REQUIRE((error == SCENARIO_OK) == (where.n_errors == 0));
    fuzz_messages(where.errors, where.n_errors);
    if (error == SCENARIO_OK) {
        check_opposite(&where, &sweep, text);
    }
    scenario_where_release(&where);
    free(text);
    return 0;
}
