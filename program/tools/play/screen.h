// SPDX-License-Identifier: GPL-3.0-or-later
//
// The screen of `recoup advise` as data of the page. Its options have the syntax of the user's own
// files, which the page does not contain, so the text is written in advance.
#ifndef RECOUP_TOOLS_PLAY_SCREEN_H
#define RECOUP_TOOLS_PLAY_SCREEN_H

#include "tools/play/page.h"
#include "util/json.h"

// Writes the array "screen", whose items are the blocks of the document: {kind, label, text}.
void play_screen(const struct play_page *page, struct util_json *json);

#endif
