// SPDX-License-Identifier: GPL-3.0-or-later
//
// What `recoup import` tells of a job.
#ifndef RECOUP_IMPORT_REPORT_H
#define RECOUP_IMPORT_REPORT_H

#include "import/assume.h"
#include "import/variation.h"
#include "util/text.h"

#define IMPORT_REPORT_WHOLE_MAX 8u // files; with more a job is told in a line

struct import_report {
    const struct import_job *job;
    const struct import_shape *shape;
    const char *path; // of the scenario
    struct import_simulated simulated;
    const struct import_variation *variation;
    struct import_assumed assumed[IMPORT_ASSUMPTIONS];
};

void import_report(struct util_text *page, const struct import_report *report, bool brief);

#endif
