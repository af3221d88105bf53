// SPDX-License-Identifier: GPL-3.0-or-later
//
// The values of a slider that a rule rejects. They are found when the page is made, because the
// page has only the options that are simulated, and so cannot check every rule.
#ifndef RECOUP_TOOLS_PLAY_WARNINGS_H
#define RECOUP_TOOLS_PLAY_WARNINGS_H

#include "tools/play/page.h"
#include "util/json.h"

// Adds the member "advisedWarnings" for a plan to a slider's object, or "warnings" if `plan` is
// NULL. It lists {"step", "rule", "severity", "title", "message", "isRechecked"}. The last says
// that the page's simulator also tests the rule, with the values of all sliders.
void play_warnings(const struct play_page *page, const struct play_slider *slider,
                   const enum play_plan *plan, struct util_json *json);

#endif
