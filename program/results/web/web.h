// SPDX-License-Identifier: GPL-3.0-or-later
//
// The style sheets and the script of a page, which are built into the program.
#ifndef RECOUP_RESULTS_WEB_WEB_H
#define RECOUP_RESULTS_WEB_WEB_H

#include <stddef.h>

struct results_web_file {
    const char *bytes; // not terminated
    size_t size;
};

extern const struct results_web_file results_web_figure_css; // colours and lines of figures
extern const struct results_web_file results_web_page_css;
extern const struct results_web_file results_web_page_js;

#endif
