// SPDX-License-Identifier: GPL-3.0-or-later
//
// A sweep before it runs: axes, points, and the command that repeats one.
#include <inttypes.h>

#include "loader/sweep/parts.h"
#include "util/shell.h"
#include "util/table.h"

#define VALUES_SHOWN 12u // then "..." and the last

static void print_values(const struct scenario_axis *axis, struct util_text *text)
{
    for (uint32_t i = 0; i < axis->n_values; i++) {
        if (axis->n_values > VALUES_SHOWN && i == VALUES_SHOWN - 2) {
            util_text_add(text, ", ...");
            i = axis->n_values - 1;
        }
        util_text_format(text, "%s%s", i == 0 ? "" : ", ", axis->values[i].label);
    }
}

void scenario_sweep_print_axes(const struct scenario_sweep *sweep, struct util_text *out)
{
    struct util_text text = {0};
    struct util_table table;

    util_table_init(&table, "ll");
    for (uint32_t a = 0; a < sweep->n_axes; a++) {
        const struct scenario_axis *axis = &sweep->axes[a];
        const char *noun = axis->n_values == 1 ? "value" : "values";

        print_values(axis, &text);
        util_table_add(&table, axis->name);
        util_table_format(&table, "%" PRIu32 " %s: %s", axis->n_values,
                          axis->sampled ? "samples" : noun, util_text_string(&text));
        util_text_clear(&text);
    }
    util_table_finish(&table, 0, out);
    util_text_release(&text);
}

void scenario_point_command(const struct scenario_point *point, struct util_text *text)
{
    util_text_add(text, "run ");
    util_shell_word(text, point->scenario);
    for (uint32_t i = 0; i < point->n_sets; i++) {
        util_text_add(text, " --set ");
        util_shell_word(text, point->sets[i]);
    }
}
