// SPDX-License-Identifier: GPL-3.0-or-later
//
// The outcome of a run and its effective delay. Every command and the SQL views derive both from
// the table below.
#ifndef RECOUP_MODELS_OUTCOME_H
#define RECOUP_MODELS_OUTCOME_H

#include "models/result.h"

// What counts as the effective delay of a run.
enum model_delay_rule {
    MODEL_DELAY_EXTRA,     // the job duration minus the fault-free duration
    MODEL_DELAY_ELAPSED,   // the time until the job ended, because it is then resubmitted
    MODEL_DELAY_FAULTLESS, // the fault-free duration: the job is resubmitted when it is overdue
};

// X(ID, name, delay rule). Every outcome except FINISHED is a bad outcome.
#define MODEL_OUTCOMES(X)                                                                          \
    X(FINISHED, "finished", MODEL_DELAY_EXTRA)                                                     \
    X(FAILED, "failed", MODEL_DELAY_ELAPSED)                                                       \
    X(HUNG, "hung", MODEL_DELAY_FAULTLESS)                                                         \
    X(WRONG_OUTPUT, "wrong-output", MODEL_DELAY_EXTRA)

enum model_outcome {
#define X(id, name, rule) MODEL_OUTCOME_##id,
    MODEL_OUTCOMES(X)
#undef X
        MODEL_OUTCOME_COUNT
};

// Classifies a final job state. A SUSPENDED job has failed: it ended visibly and no JobManager
// resumes it. A run that reaches its time limit or event limit (TIMEOUT) has hung.
enum model_outcome model_outcome_of(enum model_job_state state, bool is_output_wrong);
// The outcome of a result.
enum model_outcome model_result_outcome(const struct model_result *result);
// Whether a job finished with missing or duplicate rows, or left rows that a resubmission repeats.
// In the second case, its outcome stays FAILED or HUNG. Wrong output without `splits_missing`
// consists only of duplicates.
bool model_has_wrong_output(const struct model_result *result);
// Returns the name in the table.
const char *model_outcome_name(enum model_outcome outcome);
// Returns the outcome with such a name, or MODEL_OUTCOME_COUNT.
enum model_outcome model_outcome_named(const char *name);
// Returns how the effective delay of this outcome is computed.
enum model_delay_rule model_outcome_delay_rule(enum model_outcome outcome);
// Returns the effective delay of a run that lasted `duration_ns`. `faultless_ns` must be known.
int64_t model_effective_delay_ns(enum model_outcome outcome, int64_t duration_ns,
                                 int64_t faultless_ns);
// Whether this cause is a limit of the simulation, which ended a job that still made progress.
bool model_is_cut_off(enum model_root_cause cause);

#endif
