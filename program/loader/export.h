// SPDX-License-Identifier: GPL-3.0-or-later
//
// Writes a loaded scenario as self-contained files that give the same runs. They are generated from
// the values that the simulation uses, so they contain no comment, no other Flink option and no
// other column of a trace.
#ifndef RECOUP_LOADER_EXPORT_H
#define RECOUP_LOADER_EXPORT_H

#include "loader/scenario.h"
#include "util/json.h"

// Adds three members to a JSON object: "files" maps names to contents, "scenario" names the file to
// load, and "sets" lists the overrides to load it with. Errors go to the JSON writer's text.
void scenario_export(const struct scenario *scenario, struct util_json *json);
// As scenario_failure_faults for one failure, but the faults refer to the exported files.
void scenario_export_faults(const struct scenario *scenario, const struct scenario_failure *failure,
                            struct util_text *faults);

#endif
