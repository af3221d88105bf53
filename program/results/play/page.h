// SPDX-License-Identifier: GPL-3.0-or-later
//
// The page of `recoup play`: the scenario, the simulator as JavaScript with WebAssembly inside, and
// what moves them. It asks nobody for anything.
#ifndef RECOUP_RESULTS_PLAY_PAGE_H
#define RECOUP_RESULTS_PLAY_PAGE_H

#include "flink/hazards/catalogue.h"
#include "results/play/settings.h"
#include "util/document.h"
#include "util/text.h"

struct results_play_page { // everything here is borrowed
    const struct scenario *scenario;
    const struct results_play_setting *settings;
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
void results_play_write(const struct results_play_page *page, struct results_text *html);

#endif
