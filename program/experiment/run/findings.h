// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a scenario's files tell the judge, whatever its runs show. A sweep stores these findings, so
// that its database can be judged without the files.
#ifndef RECOUP_EXPERIMENT_RUN_FINDINGS_H
#define RECOUP_EXPERIMENT_RUN_FINDINGS_H

#include "loader/scenario.h"

struct hazard;

struct run_findings {             // the texts are lines, and may be empty
    struct util_text damage;      // errors that spoil or prevent the output, and no file accepts
    struct util_text risks;       // warnings of the same kind
    struct util_text obstacle;    // why no run is a test: the cluster or the history is in doubt
    struct util_text row_doubts;  // possible damage to rows that one missing fact decides
    struct util_text gap;         // why the runs may not show wrong output
    struct util_text leftover_doubt; // one more if a job leaves rows for want of a JobManager
    const struct hazard *damaging_rule; // of the first line of `damage`; or NULL
    const struct hazard *blocking_rule; // that keeps the job from starting; or NULL
    uint64_t accepted_causes;        // as hazard_accepted_causes returns them
    uint64_t assumed_heap_bytes;  // Flink's default, if the scenario states no heap; otherwise 0
};

// Applies the rules to a scenario. The findings must be released.
void run_findings_of(const struct scenario *scenario, struct run_findings *findings);
// Whether the job can repeat rows that its owner has not accepted, which a single run may not show.
bool run_findings_need_all_failures(const struct scenario *scenario);
// Frees the texts. Accepts zeroed findings.
void run_findings_release(struct run_findings *findings);

#endif
