// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the page of `recoup play` is made from, built in.
#ifndef RECOUP_TOOLS_PLAY_ASSETS_H
#define RECOUP_TOOLS_PLAY_ASSETS_H

#include "charts/web/web.h"

extern const struct web_file play_html;
extern const struct web_file play_css;
extern const struct web_file play_js;

#endif
