// SPDX-License-Identifier: GPL-3.0-or-later
//
// Runs one scenario and lists the distinct failures in it.
#ifndef RECOUP_TOOLS_FUZZ_VERDICT_H
#define RECOUP_TOOLS_FUZZ_VERDICT_H

#include "experiment/pool/pool.h"
#include "loader/scenario.h"
#include "models/outcome.h"
#include "sim/arena.h"
#include "tools/fuzz/generate.h"

#define FUZZ_PHASES (MODEL_PHASE_COUNT + 1u) // 0: outside any outage; else model_phase + 1
#define FUZZ_NOT_FIRED UINT8_MAX
#define FUZZ_ABORT "abort"   // in place of an invariant: the simulator crashed
#define FUZZ_NO_END "no-end" // the job did not end, and no invariant says so

// Two failures are the same if their invariant, hazard, root cause and site are.
struct fuzz_failure {
    char invariant[8];
    char hazard[8]; // "H18"; "" if no hazard explains it
    enum model_root_cause root;
    char site[48];  // the file and line of an abort, or ""
    char message[320];
};

// Has no pointers, so that a process can send it as bytes.
struct fuzz_verdict {
    bool has_result; // false: the run aborted or ran out of memory
    bool is_limited; // it reached the scenario's events-max
    bool lacks_audit; // engine.audit was off or had no effect; false after a crash
    enum model_job_state state;
    enum model_outcome outcome;
    bool has_wrong_output;
    enum model_root_cause cause; // of a bad outcome
    int64_t duration_ns;
    uint64_t events;
    uint32_t n_stages;
    struct model_failover failover;  // the first one; zeroed if there is none
    uint8_t phases[FUZZ_FAULTS_MAX]; // in which each fault struck, or FUZZ_NOT_FIRED
    uint32_t n_failures;
    struct fuzz_failure failures[MODEL_FINDINGS_MAX + 1];
};

// Returns the simulated time after which a job with this fault-free duration counts as hung.
int64_t fuzz_stop_at_hours(int64_t duration_ns);
// Judges a run of `scenario`. `error` is the code that the run returned.
void fuzz_verdict_read(const struct scenario *scenario, int error,
                       const struct model_result *result, struct fuzz_verdict *verdict);
// Whether the run reached events-max or ran out of memory.
bool fuzz_verdict_is_incomplete(const struct fuzz_verdict *verdict);
// Appends one sentence on what goes wrong. It names the invariant only if no rule explains it.
void fuzz_failure_describe(const struct fuzz_failure *failure, struct util_text *text);
// Runs a scenario in this process.
void fuzz_judge(const struct scenario *scenario, struct sim_arena *arena,
                struct fuzz_verdict *verdict);
// Runs it in a child process, so that an abort becomes a failure. Returns false if no process could
// be started.
bool fuzz_judge_isolated(const struct scenario *scenario, struct sim_arena *arena,
                         struct fuzz_verdict *verdict);
// Appends a verdict to a worker's reply.
void fuzz_verdict_send(const struct fuzz_verdict *verdict, struct pool_reply *reply);
// Reads the verdict of an item whose reply is one verdict, or whose process died.
void fuzz_verdict_receive(const struct pool_outcome *outcome, struct fuzz_verdict *verdict);
// Orders failures: unexplained ones first, then by rule, hazard, invariant and site. 0: the same.
int fuzz_failure_compare(const struct fuzz_failure *a, const struct fuzz_failure *b);
// Returns the verdict's instance of a failure, or NULL.
const struct fuzz_failure *fuzz_verdict_find(const struct fuzz_verdict *verdict,
                                             const struct fuzz_failure *failure);

#endif
