// SPDX-License-Identifier: GPL-3.0-or-later
//
// The advised options, in the syntax and for the places of the user's own files. The page does not
// contain those files, so the text is written in advance.
#ifndef RECOUP_RESULTS_PLAY_SNIPPETS_H
#define RECOUP_RESULTS_PLAY_SNIPPETS_H

#include "results/play/page.h"
#include "util/json.h"

// Writes the array "snippets", whose items are [is code, text].
void results_play_snippets(const struct results_play_page *page, struct results_json *json);

#endif
