// SPDX-License-Identifier: Apache-2.0
//
// Repairs the coverage of finishes when a recovery point is missed, or when no further finish
// triggers one.
//
// Normally a finish asks for snapshots, and its record waits for them. If one fails or is late, the
// record is written alone. Three mechanisms then complete the log:
//
//   - The job keeps the newest snapshot of each coordinator anyway (snapshot.h). Whenever one
//   covers
//     more than the log does, it is saved. A late snapshot thus needs no deadline and no memory of
//     its own.
//   - While finishes remain uncovered, a timer asks for new snapshots, which are saved in the same
//     way. Before the pause is over, it asks only those that have failed.
//   - A recovery point makes the store persist the log. If it stays incomplete, the log is
//     persisted without it, so that one coordinator cannot hold up the other stages.
//
// A snapshot is saved by repeating the FINISHED record of the newest finish that it covers. A
// repeated finish keeps its place in the replay, so the snapshot covers exactly the right finishes.
#ifndef RECOUP_RECOVERY_REPAIR_H
#define RECOUP_RECOVERY_REPAIR_H

#include "recovery/recoup.h"

struct recoup__repair {
    bool is_on;
    bool is_save_due;  // a kept snapshot may cover more than the log
    bool has_oversize; // a snapshot was too large to keep, and the host has not been told
    // Each is the greatest take of its kind (snapshot.h).
    uint32_t needed_take;    // by a finish
    uint32_t missed_take;    // for which no record waits
    uint32_t completed_take; // whose snapshots are all queued
    uint32_t point_take;     // that is a recovery point
    uint32_t shuffle_take;   // whose snapshot of the shuffle master was saved
    uint32_t retries;        // requests by the timer since completed_take changed
    uint64_t boundary_event; // of the last checkpoint
    uint64_t wanted_event;   // the last one that should be durable by persist_ns
    uint64_t persisted_event; // the last one that a queued record will make durable
    int64_t persist_ns;
    int64_t interval_end_ns; // of the limit on how often snapshots are saved
    uint32_t passes_left;    // until then
};

// Whether the policies permit repairs.
bool recoup__repair_applies(const struct recoup_options *options);

// No record will carry the snapshots of a take.
void recoup__repair_missed(struct recoup_job *job, uint32_t take);
// All snapshots of a take are queued.
void recoup__repair_completed(struct recoup_job *job, uint32_t take);
// A take is a recovery point once the event `carrier` is durable.
void recoup__repair_point(struct recoup_job *job, uint32_t take, uint64_t carrier);
// A snapshot has arrived.
void recoup__repair_delivered(struct recoup_job *job);
// A checkpoint has queued its boundary. `replaces`: the log before it no longer counts.
void recoup__repair_boundary(struct recoup_job *job, bool replaces);

// When recoup__repair_continue() has work next, or RECOUP_NEVER. Only with `is_on`.
int64_t recoup__repair_deadline(const struct recoup_job *job);
// Saves snapshots, persists the log, and with `is_timer` asks for new ones, as far as that is due.
// Only with `is_on`. After RECOUP_ENOMEM, a later call does the rest.
[[nodiscard]] int recoup__repair_continue(struct recoup_job *job, bool is_timer);

// The greatest take for which the snapshots of a stage's coordinators are durable.
uint32_t recoup__repair_durable_take(const struct recoup_job *job, uint32_t stage);

#endif
