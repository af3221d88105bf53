// SPDX-License-Identifier: GPL-3.0-or-later
//
// The style sheets and the script of a page, which are built into the program.
#ifndef RECOUP_CHARTS_WEB_WEB_H
#define RECOUP_CHARTS_WEB_WEB_H

#include <stddef.h>

struct web_file {
    const char *bytes; // not terminated
    size_t size;
};

// The initializer of a file whose bytes an array has from #embed.
#define WEB_FILE(array) {(const char *)(array), sizeof(array)}

extern const struct web_file web_figure_css; // colours and lines of figures
extern const struct web_file web_page_css;
extern const struct web_file web_prose_js; // for the scripts of both pages
extern const struct web_file web_page_js;

#endif
