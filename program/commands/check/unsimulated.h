// SPDX-License-Identifier: GPL-3.0-or-later
//
// The Flink options that no run depends on, so that a check can name their changes.
//
// A baseline lists them in this form:
//
//     taskmanager.memory.process.size = 8g
//     kubernetes.container.image = digest 5e1f
//     containerized.master.env.TZ = not recorded
//
// database/option_values.h says which options and values may be stored.
#ifndef RECOUP_COMMANDS_CHECK_UNSIMULATED_H
#define RECOUP_COMMANDS_CHECK_UNSIMULATED_H

#include "database/option_values.h"
#include "loader/baseline.h"
#include "util/json.h"

#define CHECK_OPTION_EQUALS " = "
#define CHECK_OPTION_KEY_SIZE 200u

struct check_option {
    char key[CHECK_OPTION_KEY_SIZE];
    char value[DATABASE_OPTION_VALUE_SIZE];
};

struct check_arguments {
    struct check_option *list;
    uint32_t count, capacity;
};

struct check_unsimulated {
    struct check_arguments before, after;
    bool is_recorded; // the baseline has the list; otherwise there are no changes
    uint32_t n_changes;
    bool may_affect_recovery; // such an option has changed, or may have if the list is unknown
};

// Compares the options of a valid scenario with the list in a baseline, which may be NULL. The
// result must be released.
void check_unsimulated_compare(struct check_unsimulated *options, const struct scenario *scenario,
                               const struct scenario_baseline *baseline);
// Frees the lists. Accepts zeroed options.
void check_unsimulated_release(struct check_unsimulated *options);

// Appends a line that starts with `head` for each of the first changes, and counts the others.
void check_unsimulated_text(const struct check_unsimulated *options, const char *head,
                            struct util_text *text);
// Writes an array of all changes, or null if the baseline lacks the list.
void check_unsimulated_json(const struct check_unsimulated *options, struct util_json *json);
// Whether the baseline lists a Flink option, with its present value, as one that was not simulated.
bool check_was_unsimulated(const struct scenario *scenario,
                           const struct scenario_baseline *baseline, const char *key);

#endif
