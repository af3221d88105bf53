// SPDX-License-Identifier: GPL-3.0-or-later
//
// Measured values as a law of a scenario file.
#ifndef RECOUP_IMPORT_LAW_H
#define RECOUP_IMPORT_LAW_H

#include "import/job.h"
#include "util/text.h"

enum import_unit { IMPORT_NS, IMPORT_BYTES };

// Appends "1445 ms", or a list of the values in their order. More than `limit` values (at least 4)
// are condensed in place, keeping their sum and the largest ones.
void import_law(struct util_text *text, struct import_ranked *values, uint32_t count,
                uint32_t limit, enum import_unit unit);

#endif
