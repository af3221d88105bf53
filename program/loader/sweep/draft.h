// SPDX-License-Identifier: GPL-3.0-or-later
//
// A sweep that the program builds from values. It is a tree with the keys of a sweep file, so one
// loader checks both. Each value is parsed alone, and so cannot change the meaning of another.
#ifndef RECOUP_LOADER_SWEEP_DRAFT_H
#define RECOUP_LOADER_SWEEP_DRAFT_H

enum scenario_draft_kind {
    SCENARIO_DRAFT_MAP,
    SCENARIO_DRAFT_LIST,
    SCENARIO_DRAFT_TEXT, // stands for itself
    SCENARIO_DRAFT_VALUE // in the syntax of --set, so it can also be a map or a list
};

struct scenario_sweep_draft { // zeroed, it is an empty map
    enum scenario_draft_kind kind;
    char *key, *text;
    struct scenario_sweep_draft *first, *next;
};

// These append a node to a map, where it replaces one with the same key, or with a NULL key to a
// list. A map or a list that stays empty is left out of the sweep.
struct scenario_sweep_draft *scenario_draft_map(struct scenario_sweep_draft *parent,
                                                const char *key);
struct scenario_sweep_draft *scenario_draft_list(struct scenario_sweep_draft *parent,
                                                 const char *key);
void scenario_draft_text(struct scenario_sweep_draft *parent, const char *key, const char *format,
                         ...) __attribute__((format(printf, 3, 4)));
void scenario_draft_value(struct scenario_sweep_draft *parent, const char *key, const char *value);
// Appends an override "PATH=VALUE" to a map, without its secrets.
void scenario_draft_set(struct scenario_sweep_draft *map, const char *set);
// Appends the item of `axes` or `with` for a Flink option, and returns its list of values. `name`
// may be NULL.
struct scenario_sweep_draft *scenario_draft_axis(struct scenario_sweep_draft *list,
                                                 const char *name, const char *option,
                                                 struct scenario_sweep_draft **axis);
// Frees everything below a node.
void scenario_draft_release(struct scenario_sweep_draft *draft);

#endif
