// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a scenario of the job says of the crashes that the logs show.
#ifndef RECOUP_TOOLS_POSTMORTEM_PREDICT_H
#define RECOUP_TOOLS_POSTMORTEM_PREDICT_H

#include "models/result.h"
#include "tools/postmortem/logs/story.h"
#include "util/input/held.h"

// Runs the scenario or recorded job with the deaths of the story as its faults: the first when as
// many subtasks have finished as had then, others as long after it as they were. `result` has a
// failover for each that came in time; to be released. False after a message.
bool predict(struct model_result *result, const char *scenario, const struct util_held *held,
             const struct story *story, struct util_text *errors);

#endif
