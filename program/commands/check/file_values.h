// SPDX-License-Identifier: GPL-3.0-or-later
//
// The slots, TaskManagers, standbys and profile that a job's Flink files show. A scenario may try
// other values. No run then shows a change of the files, so the baseline records their values.
#ifndef RECOUP_COMMANDS_CHECK_FILE_VALUES_H
#define RECOUP_COMMANDS_CHECK_FILE_VALUES_H

#include "loader/baseline.h"
#include "util/json.h"

// Appends a line for each value of the files that is not the baseline's, while the scenario has
// another. Returns whether there is any.
bool check_file_values_text(const struct scenario *scenario,
                            const struct scenario_baseline *baseline, struct util_text *text);
// Writes an array of the same values.
void check_file_values_json(const struct scenario *scenario,
                            const struct scenario_baseline *baseline, struct util_json *json);
// Whether the baseline records exactly the values that the files show, hidden or not.
bool check_file_values_match(const struct scenario *scenario,
                             const struct scenario_baseline *baseline);

#endif
