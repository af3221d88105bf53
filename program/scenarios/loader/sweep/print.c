// SPDX-License-Identifier: GPL-3.0-or-later
//
// A sweep before it runs: axes, points, and the command that repeats one.
#include <inttypes.h>
#include <string.h>

#include "scenarios/loader/sweep/parts.h"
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

// --- the command ---------------------------------------------------------------------------------

struct output {
    char *text;
    size_t size, wanted;
};

static void put(struct output *out, const char *text)
{
    for (; *text != '\0'; text++, out->wanted++) {
        if (out->wanted + 1 < out->size) {
            out->text[out->wanted] = *text;
        }
    }
}

// Between quotes unless a shell reads the word as it is.
static void put_word(struct output *out, const char *word)
{
    static const char safe[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789"
                               "_-./=:,@%+";
    if (word[0] != '\0' && word[strspn(word, safe)] == '\0') {
        put(out, word);
        return;
    }
    put(out, "'");
    for (; *word != '\0'; word++) {
        const char letter[2] = {*word, '\0'};
        put(out, *word == '\'' ? "'\\''" : letter);
    }
    put(out, "'");
}

size_t scenario_point_command(const struct scenario_point *point, uint64_t seed, char *text,
                              size_t size)
{
    struct output out = {text, size, 0};
    char number[24];
    put(&out, "run ");
    put_word(&out, point->scenario);
    for (uint32_t i = 0; i < point->n_sets; i++) {
        put(&out, " --set ");
        put_word(&out, point->sets[i]);
    }
    (void)snprintf(number, sizeof(number), "%" PRIu64, seed);
    put(&out, " --seed ");
    put(&out, number);
    if (size > 0) {
        text[out.wanted < size ? out.wanted : size - 1] = '\0';
    }
    return out.wanted;
}
