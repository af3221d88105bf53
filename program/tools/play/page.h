// SPDX-License-Identifier: GPL-3.0-or-later
//
// The page of `recoup play`: the scenario, the simulator as JavaScript with WebAssembly inside, and
// what moves them. It asks nobody for anything.
#ifndef RECOUP_TOOLS_PLAY_PAGE_H
#define RECOUP_TOOLS_PLAY_PAGE_H

#include "advice/advice.h"
#include "hazards/catalogue.h"
#include "loader/scenario.h"
#include "util/document.h"
#include "util/text.h"

#define PLAY_SLIDERS_MAX 8u
#define PLAY_STEPS_MAX 23u

enum play_plan {
    PLAY_ADVISED,         // what `recoup advise` recommends; may be empty
    PLAY_WITH_DUPLICATES, // that of its decision; the same as the first if it asks for none
    PLAY_PLANS
};

struct play_step {
    char text[SCENARIO_VALUE_TEXT];
    // The options that follow this value, without the advice and with each plan.
    struct hazard_overrides dependents, advised_dependents[PLAY_PLANS];
};

struct play_slider {
    const char *key, *name; // of a Flink option
    bool is_linked[PLAY_PLANS]; // with a plan, the first such slider that is moved leads the rest
    struct play_step steps[PLAY_STEPS_MAX]; // in rising order
    uint32_t n_steps;
    uint32_t current, advised[PLAY_PLANS]; // indices of steps
};

struct play_page { // owns `sliders` and `screen`, and borrows the rest
    const struct scenario *scenario;
    struct play_slider sliders[PLAY_SLIDERS_MAX];
    uint32_t n_sliders;
    const struct hazard_report *plans[PLAY_PLANS];
    const char *further_fixes;            // of the second plan, by name; NULL without a decision
    const struct advice_effect *own;      // of the first on the scenario's faults; or NULL
    const struct hazard_context *context; // of the plans, with a scenario
    struct document screen;               // of `recoup advise`; empty without a plan
    const char *module;                   // the simulator, text of recoup-play.js
    size_t module_size;
    const char *command;       // that runs the scenario: "recoup run nightly.yaml"
    const char *advise_command; // that advises it
};

// Appends the page.
void play_write(const struct play_page *page, struct util_text *html);
// Frees what a page owns. Accepts a zeroed one.
void play_release(struct play_page *page);

#endif
