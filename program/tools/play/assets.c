// SPDX-License-Identifier: GPL-3.0-or-later
//
// ccache 4.7 does not see what #embed reads, and would return the object of an earlier asset. It
// preprocesses a source that mentions __TIME__, even in a comment, so this sentence must stay.
#include "tools/play/assets.h"

static const unsigned char play_html_bytes[] = {
#embed "play.html"
};
const struct web_file play_html = WEB_FILE(play_html_bytes);

static const unsigned char play_css_bytes[] = {
#embed "play.css"
};
const struct web_file play_css = WEB_FILE(play_css_bytes);

static const unsigned char play_js_bytes[] = {
#embed "play.js"
};
const struct web_file play_js = WEB_FILE(play_js_bytes);
