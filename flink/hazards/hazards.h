// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the hazards of a finding mean to users of Flink: what happened, and the line of Flink's
// configuration that keeps it from happening.
#ifndef RECOUP_FLINK_HAZARDS_HAZARDS_H
#define RECOUP_FLINK_HAZARDS_HAZARDS_H

#include "models/config.h"
#include "scenarios/loader/scenario.h"
#include "util/json.h"
#include "util/text.h"

struct results_hazard {
    const char *id;      // "H36"
    const char *what;    // what happens, as a clause without an end
    const char *line;    // "KEY: VALUE", or NULL where no setting helps
    const char *section; // of docs/flink-hazards.md, in small letters
};

// The hazard of a finding in a run with these faults (NULL: a crash); NULL for one without, NULL or
// "".
const struct results_hazard *results_hazard_find(const char *id, const struct model_config *config);

// The line to write in this scenario; NULL where no setting helps or its value stands already.
const char *results_hazard_line(const struct results_hazard *hazard,
                                const struct scenario *scenario);

// Adds the line to write, and where more is told: one sentence.
void results_hazard_advice(const struct results_hazard *hazard, const struct scenario *scenario,
                           struct results_text *words);

// The same as members of the open object: `what`, `line` and `page`, each `null` if there is none.
void results_hazard_json(const struct results_hazard *hazard, const struct scenario *scenario,
                         struct results_json *json);

#endif
