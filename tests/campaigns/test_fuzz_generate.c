// SPDX-License-Identifier: GPL-3.0-or-later
//
// The generator of `recoup fuzz` draws valid scenarios with every kind of fault.
#include "check.h"

#include <stdio.h>
#include <string.h>

#include "campaigns/fuzz/generate.h"
#include "scenarios/loader/options.h"
#include "scenarios/loader/scenario.h"

#define RUNS 300u

// A new key of `faults` fails this test until the generator draws it.
static void assert_every_key_is_drawn(const char *faults)
{
    for (uint32_t i = 0; i < scenario_options_count(); i++) {
        const struct scenario_option *row = scenario_options_at(i);
        char first[64];
        char later[64];
        // A name has no effect.
        if (row->section != SCENARIO_SECTION_FAULT || strcmp(row->key, "name") == 0) {
            continue;
        }
        (void)snprintf(first, sizeof(first), "{%s: ", row->key);
        (void)snprintf(later, sizeof(later), " %s: ", row->key);
        if (strstr(faults, first) == NULL && strstr(faults, later) == NULL) {
            fail_msg("no fault has the key '%s'", row->key);
        }
    }
}

static void every_kind_is_drawn(void **state)
{
    struct results_text faults = {0};
    bool is_drawn[FUZZ_KINDS] = {false};
    uint32_t triggers = 0;
    (void)state;
    for (uint32_t run = 0; run < RUNS; run++) {
        struct results_text text = {0};
        struct scenario scenario;
        struct fuzz_draw draw;
        fuzz_draw_scenario(1, run, "flink-1.20", &draw, &text);
        assert_int_equal(scenario_parse(&scenario, "a.yaml", text.data, text.size, NULL), 0);
        assert_int_equal(scenario.config.n_faults, draw.n_faults);
        for (uint32_t i = 0; i < draw.n_faults; i++) {
            const struct model_fault *fault = &scenario.config.faults[i];
            assert_int_equal(fault->kind, fuzz_kind_at(draw.kinds[i])->kind);
            assert_true(fault->count > 0); // the faults stop
            triggers |= 1u << fault->trigger;
            is_drawn[draw.kinds[i]] = true;
        }
        results_text_add(&faults, strstr(results_text_string(&text), "faults:"));
        scenario_release(&scenario);
        results_text_release(&text);
    }
    for (uint32_t k = 0; k < FUZZ_KINDS; k++) {
        if (!is_drawn[k]) {
            fail_msg("'%s' is never drawn", fuzz_kind_at(k)->name);
        }
    }
    assert_int_equal(triggers, (2u << MODEL_TRIGGER_ON) - 1);
    assert_every_key_is_drawn(results_text_string(&faults));
    results_text_release(&faults);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(every_kind_is_drawn)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
