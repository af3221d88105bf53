// SPDX-License-Identifier: GPL-3.0-or-later
//
// The page of `recoup play`: the scenario, the simulator as JavaScript with WebAssembly inside, and
// what moves them. It asks nobody for anything.
#ifndef RECOUP_TOOLS_PLAY_PAGE_H
#define RECOUP_TOOLS_PLAY_PAGE_H

#include "hazards/catalogue.h"
#include "loader/scenario.h"
#include "util/document.h"
#include "util/text.h"

#define PLAY_SLIDERS_MAX 8u
#define PLAY_STEPS_MAX 22u

struct play_step {
    char text[SCENARIO_VALUE_TEXT];
    // The options that follow this value, without the advice and with it.
    struct hazard_overrides dependents, advised_dependents;
};

struct play_slider {
    const char *key, *name; // of a Flink option
    bool is_linked;         // with the advice, the first such slider that is moved leads the rest
    struct play_step steps[PLAY_STEPS_MAX]; // in rising order
    uint32_t n_steps;
    uint32_t current, advised; // indices of steps
};

struct play_page { // owns `sliders` and `screen`, and borrows the rest
    const struct scenario *scenario;
    struct play_slider sliders[PLAY_SLIDERS_MAX];
    uint32_t n_sliders;
    const struct hazard_report *plan;     // what `recoup advise` recommends; may be empty
    const struct hazard_context *context; // of the plan, with a scenario
    struct document screen;               // of `recoup advise`; empty without a plan
    const char *module;                   // the simulator, text of recoup-play.js
    size_t module_size;
    const char *command;       // that runs the scenario: "recoup run nightly.yaml"
    const char *sweep_command; // that sweeps it
};

// Appends the page.
void play_write(const struct play_page *page, struct util_text *html);
// Frees what a page owns. Accepts a zeroed one.
void play_release(struct play_page *page);

#endif
