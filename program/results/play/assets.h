// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the page of `recoup play` is made from, built in.
#ifndef RECOUP_RESULTS_PLAY_ASSETS_H
#define RECOUP_RESULTS_PLAY_ASSETS_H

#include "results/web/web.h"

extern const struct results_web_file results_play_html;
extern const struct results_web_file results_play_css;
extern const struct results_web_file results_play_js;

#endif
