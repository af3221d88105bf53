// SPDX-License-Identifier: GPL-3.0-or-later
//
// Whether a subtask fetches its inputs at once, which the loader and the importers both decide.
#ifndef RECOUP_LOADER_READING_H
#define RECOUP_LOADER_READING_H

#include <stdbool.h>

struct scenario_input_size { // of one consumer subtask, summed over its inputs
    double bytes, producers;
};

// Adds an input: a stage of `producers` subtasks that write `bytes` in all, for `consumers`.
void scenario_input_size_add(struct scenario_input_size *size, double bytes, double producers,
                             double consumers, bool is_pointwise);
// Whether the inputs fit into the subtask's network buffers. A size of 0 is unknown, and does not.
bool scenario_input_is_small(const struct scenario_input_size *size);

#endif
