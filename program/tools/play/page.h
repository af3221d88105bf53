// SPDX-License-Identifier: GPL-3.0-or-later
//
// The page of `recoup play`: the scenario, the simulator as JavaScript with WebAssembly inside, and
// what moves them. It asks nobody for anything.
#ifndef RECOUP_TOOLS_PLAY_PAGE_H
#define RECOUP_TOOLS_PLAY_PAGE_H

#include "hazards/catalogue.h"
#include "tools/play/settings.h"
#include "util/document.h"
#include "util/text.h"

struct play_page { // everything here is borrowed
    const struct scenario *scenario;
    const struct play_setting *settings;
    uint32_t n_settings;
    const struct hazard_report *plan;     // what `recoup advise` recommends; may be NULL
    const struct hazard_context *context; // of the plan, with a scenario; NULL without a plan
    struct document screen;               // of `recoup advise`; empty without a plan
    const char *module;                   // the simulator, text of recoup-play.js
    size_t module_size;
    const char *command;       // that runs the scenario: "recoup run nightly.yaml"
    const char *sweep_command; // that sweeps it
};

// Appends the page.
void play_write(const struct play_page *page, struct util_text *html);

#endif
