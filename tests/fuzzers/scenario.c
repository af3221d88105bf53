// SPDX-License-Identifier: GPL-3.0-or-later
//
// The reader of scenarios. Input: a scenario as text; slashes are taken out of it, so that it names
// no file but those beside it.
//
// Whatever it says: it is a scenario or has errors; a message stands at a line of the text and
// holds nothing that a terminal would obey; read twice it is the same, and another seed changes the
// seed alone.
#include <stdlib.h>
#include <string.h>

#include "fuzz.h"
#include "fuzz_text.h"
#include "loader/scenario.h"

static void check_same(const struct scenario *scenario, const char *text, size_t size,
                       const struct scenario_overrides *none)
{
    struct scenario again;

    FUZZ_REQUIRE(scenario_parse(&again, FUZZ_TEXT_FILE, text, size, none) == SCENARIO_OK);
    FUZZ_REQUIRE(strcmp(again.canonical, scenario->canonical) == 0);
    FUZZ_REQUIRE(scenario_reseed(&again, 77) == SCENARIO_OK);
    FUZZ_REQUIRE(again.config.seed == 77);
    FUZZ_REQUIRE(scenario_reseed(&again, scenario->config.seed) == SCENARIO_OK);
    FUZZ_REQUIRE(strcmp(again.canonical, scenario->canonical) == 0);
    scenario_release(&again);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct scenario_overrides none = {0};
    struct scenario scenario;
    char *text = fuzz_text(data, size);
    int error = scenario_parse(&scenario, FUZZ_TEXT_FILE, text, size, &none);

    FUZZ_REQUIRE(error == SCENARIO_OK || error == SCENARIO_INVALID);
    FUZZ_REQUIRE((error == SCENARIO_OK) == (scenario.n_errors == 0));
    fuzz_messages(scenario.errors, scenario.n_errors);
    fuzz_messages(scenario.warnings, scenario.n_warnings);
    if (error == SCENARIO_OK) {
        check_same(&scenario, text, size, &none);
    }
    scenario_release(&scenario);
    free(text);
    return 0;
}
