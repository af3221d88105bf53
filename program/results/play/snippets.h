// SPDX-License-Identifier: GPL-3.0-or-later
//
// The options that the page offers for pasting, in the syntax and for the places of the user's own
// files. The page does not contain those files, so the text for each selection is written in
// advance.
#ifndef RECOUP_RESULTS_PLAY_SNIPPETS_H
#define RECOUP_RESULTS_PLAY_SNIPPETS_H

#include "results/play/page.h"
#include "util/json.h"

// Writes the array "snippets". Its index has bit 0 set if the fixes are applied, and bit i + 1 if
// setting i differs from the scenario. Each item is a list of [is code, text], in which "987654I
// ms" stands for the value of setting I.
void results_play_snippets(const struct results_play_page *page, struct results_json *json);

#endif
