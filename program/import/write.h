// SPDX-License-Identifier: GPL-3.0-or-later
//
// The scenario file of a recorded job, and the table of its tasks where each keeps its own time.
#ifndef RECOUP_IMPORT_WRITE_H
#define RECOUP_IMPORT_WRITE_H

#include "import/assume.h"
#include "import/variation.h"
#include "util/text.h"

#define IMPORT_LISTED_MAX 16000u // subtasks whose values fit into a scenario file

// `name`: of the scenario; the table is NAME.csv beside it. Notes in `assumed` what is assumed and
// in which line; what is known of its effects is said there.
void import_write_scenario(struct util_text *text, const struct import_job *job,
                           const struct import_shape *shape, const char *name,
                           const struct import_simulated *simulated,
                           struct import_assumed assumed[IMPORT_ASSUMPTIONS]);
// Durations and outputs, a column each of every stage that does not have equal ones. Empty where
// the scenario needs no table.
void import_write_table(struct util_text *text, const struct import_job *job,
                        const struct import_shape *shape);

// Appends the end of an imported scenario, which its trial runs must not have: the variation of
// whole runs, unless it is 0%, and a fault.
void import_write_ending(struct util_text *text, const struct import_job *job,
                         const struct import_variation *variation);

// Appends the name of a job's scenario: that of its file without folder and ending, as far as a
// name may hold it.
void import_name(struct util_text *name, const char *path);
// The same for the scenario's file, whose name keeps letters outside ASCII.
void import_file_stem(struct util_text *stem, const char *path);

#endif
