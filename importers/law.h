// SPDX-License-Identifier: GPL-3.0-or-later
//
// Measured values as a law of a scenario file.
#ifndef RECOUP_IMPORTERS_LAW_H
#define RECOUP_IMPORTERS_LAW_H

#include "importers/job.h"
#include "util/text.h"

enum import_unit { IMPORT_NS, IMPORT_BYTES };

// "1445 ms", or quantiles that keep the sample's ends, tail and mean. `values` is put in order.
void import_law(struct results_text *text, struct import_ranked *values, uint32_t count,
                enum import_unit unit);

#endif
