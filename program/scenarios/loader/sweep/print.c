// SPDX-License-Identifier: GPL-3.0-or-later
//
// A sweep before it runs: axes, points, and the command that repeats one.
#include <inttypes.h>

#include "scenarios/loader/sweep/parts.h"
#include "util/shell.h"
#include "util/table.h"

#define VALUES_SHOWN 12u // then "..." and the last

static void print_values(const struct scenario_axis *axis, struct results_text *text)
{
    for (uint32_t i = 0; i < axis->n_values; i++) {
        if (axis->n_values > VALUES_SHOWN && i == VALUES_SHOWN - 2) {
            results_text_add(text, ", ...");
            i = axis->n_values - 1;
        }
        results_text_format(text, "%s%s", i == 0 ? "" : ", ", axis->values[i].label);
    }
}

void scenario_sweep_print_axes(const struct scenario_sweep *sweep, struct results_text *out)
{
    struct results_text text = {0};
    struct util_table table;

    util_table_init(&table, "ll");
    for (uint32_t a = 0; a < sweep->n_axes; a++) {
        const struct scenario_axis *axis = &sweep->axes[a];
        const char *noun = axis->n_values == 1 ? "value" : "values";

        print_values(axis, &text);
        util_table_add(&table, axis->name);
        util_table_format(&table, "%" PRIu32 " %s: %s", axis->n_values,
                          axis->sampled ? "samples" : noun, results_text_string(&text));
        results_text_clear(&text);
    }
    util_table_finish(&table, 0, out);
    results_text_release(&text);
}

void scenario_point_command(const struct scenario_point *point, struct results_text *text)
{
    results_text_add(text, "run ");
    results_shell_word(text, point->scenario);
    for (uint32_t i = 0; i < point->n_sets; i++) {
        results_text_add(text, " --set ");
        results_shell_word(text, point->sets[i]);
    }
}
