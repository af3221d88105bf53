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
// Secret options and addresses are omitted. An option that Flink only passes on has no value here.
// Of the others, only numbers and booleans are kept, and 16 bits of a digest for any other text.
// If a text hints at a secret, the digest omits what seems to be the value of another option in it.
#ifndef RECOUP_CAMPAIGNS_REGRESSION_UNSIMULATED_H
#define RECOUP_CAMPAIGNS_REGRESSION_UNSIMULATED_H

#include "scenarios/loader/baseline.h"
#include "util/json.h"

#define CAMPAIGN_OPTION_EQUALS " = "
#define CAMPAIGN_OPTION_KEY_SIZE 200u
#define CAMPAIGN_OPTION_VALUE_SIZE 32u

struct campaign_option {
    char key[CAMPAIGN_OPTION_KEY_SIZE];
    char value[CAMPAIGN_OPTION_VALUE_SIZE];
};

struct campaign_options {
    struct campaign_option *list;
    uint32_t count, capacity;
};

struct campaign_unsimulated {
    struct campaign_options before, after;
    bool is_recorded; // the baseline has the list; otherwise there are no changes
    uint32_t n_changes;
    bool may_affect_recovery; // such an option has changed, or may have if the list is unknown
};

// Compares the options of a valid scenario with the list in a baseline, which may be NULL. The
// result must be released.
void campaign_unsimulated_compare(struct campaign_unsimulated *options,
                                  const struct scenario *scenario,
                                  const struct scenario_baseline *baseline);
// Frees the lists. Accepts zeroed options.
void campaign_unsimulated_release(struct campaign_unsimulated *options);

// Appends a line that starts with `head` for each of the first changes, and counts the others.
void campaign_unsimulated_text(const struct campaign_unsimulated *options, const char *head,
                               struct results_text *text);
// Writes an array of all changes, or null if the baseline lacks the list.
void campaign_unsimulated_json(const struct campaign_unsimulated *options,
                               struct results_json *json);

#endif
