// SPDX-License-Identifier: GPL-3.0-or-later
//
// ccache 4.7 does not see what #embed reads, and would return the object of an earlier asset. It
// preprocesses a source that mentions __TIME__, even in a comment, so this sentence must stay.
#include "charts/web/web.h"

static const unsigned char web_figure_css_bytes[] = {
#embed "figure.css"
};
const struct web_file web_figure_css = WEB_FILE(web_figure_css_bytes);

static const unsigned char web_page_css_bytes[] = {
#embed "page.css"
};
const struct web_file web_page_css = WEB_FILE(web_page_css_bytes);

static const unsigned char web_prose_js_bytes[] = {
#embed "prose.js"
};
const struct web_file web_prose_js = WEB_FILE(web_prose_js_bytes);

static const unsigned char web_page_js_bytes[] = {
#embed "page.js"
};
const struct web_file web_page_js = WEB_FILE(web_page_js_bytes);
