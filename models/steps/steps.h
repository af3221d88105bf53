// SPDX-License-Identifier: GPL-3.0-or-later
//
// The steps of a run, as text for the replay on Flink's own code (validation/flink/lockstep/).
// Each line is "TIME_NS KIND KEY=VALUE ...". Some lines say what happens to the JobManager, and the
// others what Recoup decides in response. A line "check" ends each simulation event that has any.
// Writing them never changes a fingerprint.
#ifndef RECOUP_MODELS_STEPS_STEPS_H
#define RECOUP_MODELS_STEPS_STEPS_H

#include <inttypes.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdint.h>

struct model_world;
struct model_assignment_change;
struct recoup_event;
struct recoup_update;
struct recoup__record;

// Receives the text in pieces, as the arguments of vprintf().
struct model_steps_sink {
    void *context;
    void (*print)(void *context, const char *format, va_list arguments)
        __attribute__((format(printf, 2, 0)));
};

// --- for models/ alone, and only if w->steps is set ----------------------------------------------

// Sets w->steps, and describes the job. Call it once the outputs of the stages are grouped.
void steps_begin(struct model_world *w);
// Writes one line, whose kind and values `format` gives.
void steps_write(struct model_world *w, const char *format, ...)
    __attribute__((format(printf, 2, 3), cold));
// The leading master has stepped `event`, and is about to carry out `update`.
void steps_library(struct model_world *w, const struct recoup_event *event,
                   const struct recoup_update *update);
// librecoup has been told to give `record` so many bytes.
void steps_record(struct model_world *w, const struct recoup__record *record, uint64_t bytes);
// An attempt gets its slot. With `is_rejected`, its deployment is about to fail.
void steps_slot(struct model_world *w, uint32_t attempt, bool is_rejected);
// The master learns that an attempt has failed. `missing` is as in master_attempt_failed.
void steps_failure(struct model_world *w, uint32_t attempt, uint64_t missing);
// An attempt receives a range of splits.
void steps_splits(struct model_world *w, const struct model_assignment_change *range);
// A simulation event has been handled. Writes what it has changed.
void steps_check(struct model_world *w);
// The run has ended.
void steps_end(struct model_world *w);
// A master begins to schedule. Notes if it has recovered a consumer without its producer.
void steps_recovered(struct model_world *w);

#endif
