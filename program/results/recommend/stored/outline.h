// SPDX-License-Identifier: GPL-3.0-or-later
//
// The outline of a job's files: what the rules need to know, but the stored scenarios lack because
// it changes no run. Examples are the deployment mode, connectors and suppressions. A sweep stores
// it, so that its answer is the same where the files are missing. It has no paths and no secrets.
#ifndef RECOUP_RESULTS_RECOMMEND_STORED_OUTLINE_H
#define RECOUP_RESULTS_RECOMMEND_STORED_OUTLINE_H

#include "results/survey/review.h"
#include "sim/arena.h"

struct archive;

struct outline {                 // must not be moved
    struct survey_review stored; // the scenario of one point, which the outline completes
    struct scenario scenario;
    struct config flink, cluster;
    struct hazard_context context; // its scenario is NULL if the sweep has no outline
};

// Stores the outline of the scenario that was swept. Returns a SQLite code.
int outline_store(struct survey *survey, const struct scenario *scenario);
// Reads the outline of a sweep into a zeroed struct, with its texts in `arena`. Sweeps up to 0.11.0
// have none. Returns a SQLite code.
int outline_read(struct outline *outline, const struct survey *survey, struct sim_arena *arena);
// Removes the places from a fix that was made for an outline, because the files may have changed.
void outline_remove_places(struct hazard_fix *fix);
// Frees an outline. Accepts a zeroed one.
void outline_release(struct outline *outline);

// Internal: the archive_visitor of a struct config.
void outline_visit_config(struct archive *archive, void *item);

#endif
