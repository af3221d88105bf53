// SPDX-License-Identifier: GPL-3.0-or-later
//
// State that Flink's recovery does not restore, and what the job does without it: the parallelism
// of forward groups, dynamic filters, and the earlier sources of a HybridSource.
#ifndef RECOUP_MODELS_UNRESTORED_H
#define RECOUP_MODELS_UNRESTORED_H

#include <stdbool.h>
#include <stdint.h>

struct model_world;
struct recoup_event;

// An attempt of a later master starts. Call it before the attempt's duration is drawn.
void unrestored_attempt_starts(struct model_world *w, uint32_t index);
// Such an attempt has started. This can restart or fail the whole job.
void unrestored_reader_registers(struct model_world *w, uint32_t stage);
// A partition report is about to reach the library. This can make the recovery fail.
void unrestored_report_arrives(struct model_world *w, const struct recoup_event *report);
// Whether a stage writes an edge that can lose rows.
bool unrestored_can_lose_rows(const struct model_world *w, uint32_t stage);
// Whether the forward consumer of a finished attempt has missed some of its rows.
bool unrestored_loses_rows(const struct model_world *w, uint32_t index);

#endif
