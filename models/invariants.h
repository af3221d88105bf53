// SPDX-License-Identifier: GPL-3.0-or-later
//
// The oracles, on in every run unless a benchmark turns them off. They look at the truth of the
// world, never at the library's memory alone. Ids: docs/internals/architecture.md. A violation
// becomes a finding; the run goes on.
#ifndef RECOUP_MODELS_INVARIANTS_H
#define RECOUP_MODELS_INVARIANTS_H

#include <stdbool.h>
#include <stdint.h>

#include "models/result.h"
#include "recovery/recoup.h"

struct model_world;

struct model_invariant_info {
    const char *id; // "S1"
    const char *sentence;
    const char *hazards; // hazards that explain it under flink-1.20: "H9 H19", "" for none
    bool checked;        // some function of models/ can report it
};
uint32_t model_invariant_count(void);
const struct model_invariant_info *model_invariant_info(uint32_t index);
// The row of an id, or NULL.
const struct model_invariant_info *model_invariant_find(const char *id);

// Where the part of an invariant that its own check cannot see in a run is checked instead.
struct model_invariant_coverage {
    const char *id;
    const char *reason;     // why a run does not show that part, as a sentence
    const char *implied_by; // a checked invariant that implies it; NULL: see `test_file`
    const char *test_file;  // in the repository; NULL with `implied_by`
    const char *test_name;  // a function in that file
};
// The coverage of an id. NULL if runs check all of the invariant.
const struct model_invariant_coverage *model_invariant_coverage(const char *id);

// Whether the policies of a configuration permit a hazard ("H19") with this root cause.
struct model_config;
bool model_hazard_permits(const struct model_config *config, const char *hazard,
                          enum model_root_cause root);

struct model_invariant_private;
struct model_reference;

struct model_invariant_state {
    bool on;
    struct model_finding *findings; // MODEL_FINDINGS_MAX
    uint32_t n_findings;
    uint64_t total;
    struct model_reference *reference;   // what the surviving log says (models/checks/reference.h)
    struct model_invariant_private *own; // shadow state of the checkers; NULL when off
};

[[nodiscard]] int invariants_init(struct model_world *w);
// The memory of theirs that holds nothing now: up to three ranges; returns their number.
struct sim_arena_idle;
uint32_t invariants_idle(const struct model_world *w, struct sim_arena_idle *idle);

// Reads the surviving store as the master of the new incarnation will find it, for the ledger and
// the checks. Called when that master starts, with recovery enabled, invariants on or off. Out of
// memory sets w->error.
void reference_read(struct model_world *w);
// A Finished record of the attempt is readable. False before the first reference_read.
bool reference_readable(const struct model_world *w, uint32_t attempt);

// Adds a finding; `invariant` must be an id of the table. `hazard` ("H19") names a known issue only
// if the caller has seen that mechanism touch what the finding is about. With NULL, or an
// issue that the policies exclude, the finding is unexplained.
void invariants_report(struct model_world *w, const char *invariant, const char *hazard,
                       const char *format, ...) __attribute__((format(printf, 4, 5), cold));
// True if the policy of the hazard ("H19") has Flink's value now.
bool invariants_hazard_active(const struct model_world *w, const char *hazard);

// Hooks, called by the models at the named moments. All are no-ops when invariants are off.

// The attempt runs from now on: its inputs were found present, its splits are assigned (T3, T9, W6,
// lineage).
void invariants_attempt_started(struct model_world *w, uint32_t attempt);
// The master accepted the finish; before the library is told (T1, T4, T5, R9).
void invariants_attempt_finished(struct model_world *w, uint32_t attempt);
// The library has recorded, as `event` (0: not), that the attempt, taken back before, is finished
// again (R2, W5); then, when all of that decision are, that their inputs are those that count (T4).
void invariants_attempt_adopted(struct model_world *w, uint32_t attempt, uint32_t event);
void invariants_check_adopted(struct model_world *w, uint32_t attempt);
// What the hooks of a start and of a finish that come soon will read is asked from memory. Only
// with invariants on.
void invariants_expect_slot(const struct model_world *w, uint32_t attempt);
void invariants_expect_finish(const struct model_world *w, uint32_t attempt);
// Held as finished, and taken back by a decision of now.
void invariants_attempt_reset(struct model_world *w, uint32_t attempt);
// The number of events that the present master's log has accepted.
uint32_t invariants_events_accepted(struct model_world *w);
// The master decided on the reset of that attempt earlier, when its log had `n_events`.
void invariants_reset_was_decided(struct model_world *w, uint32_t attempt, uint32_t n_events);
// A running master restarts a whole stage, because its coordinator was not restored (H29).
void invariants_stage_restarts(struct model_world *w, uint32_t stage);
// The master is gone now; its job still exists if it had one.
void invariants_master_died(struct model_world *w, uint32_t incarnation);
void invariants_durable(struct model_world *w, uint32_t incarnation, uint64_t event);
// A worker that is connected drops by itself all that it holds, the outputs of these attempts (W1).
void invariants_worker_drops(struct model_world *w, uint32_t worker, enum model_root_cause root,
                             const uint32_t *attempts, uint32_t n_attempts);
// The master asks a worker for its partitions (W4).
void invariants_worker_asked(struct model_world *w, uint32_t worker);
// The answer has so many bytes, and exceeds the frame size (W7).
void invariants_report_lost(struct model_world *w, uint32_t worker, uint64_t bytes);
// Reports corrupt the master's map, with this effect (W8). It loses the report of `worker`, unless
// that is MODEL_NONE.
void invariants_reports_collide(struct model_world *w, uint32_t worker, const char *effect);
// A worker's report is about to be stepped into the present master.
void invariants_worker_report(struct model_world *w, uint32_t worker,
                              const struct recoup_partition *partitions, uint32_t n);
// A master has decided a stage's parallelism, and recorded it as `event` (0: not) (L1).
void invariants_stage_initialized(struct model_world *w, uint32_t stage, uint32_t incarnation,
                                  uint64_t event);
// After replay and before any reset: subtask states are what was marked finished (S1-S3, R1, R2).
void invariants_replayed(struct model_world *w);
// RECOVERY_FAILED after that: nothing of it counts.
void invariants_recovery_void(struct model_world *w);
// At RECOVERED, after the resets of the recovery and before anything is scheduled (R5, R7, T6, W1).
void invariants_recovered(struct model_world *w);
// After each step, before its actions are carried out (L5, R6, S2, S9, S11, W3, W5).
void invariants_update(struct model_world *w, const struct recoup_update *update);
// Just before invariants_update, with the event of the step (N1, W2).
void invariants_event(struct model_world *w, const struct recoup_event *event,
                      const struct recoup_update *update);
// Before an I/O operation is issued (R4, R10, S12, S13, S15).
void invariants_io(struct model_world *w, const struct recoup_action *action, uint32_t incarnation);
// The same of a master that is cut off (R10, S12).
struct model_zombie;
void invariants_zombie_io(struct model_world *w, const struct recoup_action *action,
                          struct model_zombie *zombie);
// An operation of a master that is cut off has ended (R10).
void invariants_zombie_io_done(struct model_world *w, const struct recoup_event *event,
                               struct model_zombie *zombie);
// A master that is cut off resets subtasks, and may remove their records (S1).
void invariants_zombie_reset(struct model_world *w, const struct recoup_action *action,
                             uint32_t incarnation);
// One that hung hears only now that the attempt has finished.
void invariants_zombie_finished(struct model_world *w, uint32_t attempt);
// A master wants a name that the file `taken` (NULL: its own open one) has (S12).
struct model_file;
void invariants_name_taken(struct model_world *w, uint32_t incarnation,
                           const struct model_file *taken);
// A file now holds the records up to `event`.
void invariants_file_appended(struct model_world *w, const struct model_file *file, uint64_t event);
// A power loss has removed the file's name.
void invariants_file_vanished(struct model_world *w, const struct model_file *file);
// A file is about to lose records that its writer had stored.
enum model_file_fate {
    MODEL_FILE_INTACT,
    MODEL_FILE_COMPACTED, // removed behind a checkpoint, which has its records
    MODEL_FILE_REPLACED,  // by another master's file of that name
    MODEL_FILE_WIPED,     // by a master that could not recover from the log
    MODEL_FILE_LOST_POWER // with the host that cached it
};
void invariants_file_harmed(struct model_world *w, const struct model_file *file,
                            enum model_file_fate fate);
// After any master's operation has ended (R10).
struct model_storage_operation;
void invariants_io_ended(struct model_world *w, const struct model_storage_operation *operation,
                         int error);
// After an I/O operation of `incarnation` has failed (S13, S15).
void invariants_io_failed(struct model_world *w, const struct recoup_action *action,
                          uint32_t incarnation);
// The run has ended; after ledger_finish, outage_finish and storage_finish (T10, W4, S16, L1).
// Hands the findings over. Diagnoses a hang even when invariants are off.
void invariants_finish(struct model_world *w, struct model_result *result);
// The job fails because this finished attempt has read an input that was replaced. Returns why.
enum model_root_cause invariants_stale_consumer(struct model_world *w, uint32_t attempt);

#endif
