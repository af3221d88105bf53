// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a scenario's files tell the judge, whatever its runs show. A sweep stores these findings, so
// that its database can be judged without the files.
#ifndef RECOUP_RESULTS_RUN_FINDINGS_H
#define RECOUP_RESULTS_RUN_FINDINGS_H

#include "scenarios/loader/scenario.h"

struct results_findings {         // the texts are lines, and may be empty
    struct results_text damage;   // errors that make the output wrong, and that no file accepts
    struct results_text risks;    // warnings of the same kind
    struct results_text obstacle; // an error that keeps the cluster from starting
    struct results_text gap;      // why the runs may not show wrong output
    uint64_t accepted_causes;     // as scenario_accepted_causes returns them
    uint64_t assumed_heap_bytes;  // Flink's default, if the scenario states no heap; otherwise 0
};

// Applies the rules to a scenario. The findings must be released.
void results_findings_of(const struct scenario *scenario, struct results_findings *findings);
// Frees the texts. Accepts zeroed findings.
void results_findings_release(struct results_findings *findings);

#endif
