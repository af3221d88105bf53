// SPDX-License-Identifier: GPL-3.0-or-later
//
// Edges that a recording does not name. The result of a stage that no other reads was collected by
// the driver, and stages without inputs that were submitted after it had completed waited for it:
// Spark's broadcasts, and the next job of an application. Where a recording names no edge at all,
// each stage is taken to wait for what had ended when it began. So is a stage that the table of
// stages lacks.
#include <stdlib.h>

#include "import/shape.h"
#include "util/allocate.h"

struct edges {
    struct import_job *job;
    uint64_t *reach; // bit sets, a row a stage: what it waits for, directly or not
    size_t words;    // of a row
    bool *read;      // by another stage
    bool *waits;     // for another stage, as recorded
    struct import_ranked *by_start;
    uint32_t last;   // the stage that ended last: the job's result
};

static bool reaches(const struct edges *e, uint32_t stage, uint32_t other)
{
    return (e->reach[stage * e->words + other / 64] >> (other % 64) & 1) != 0;
}

static void add_reach(struct edges *e, uint32_t stage, uint32_t other)
{
    for (size_t i = 0; i < e->words; i++) {
        e->reach[stage * e->words + i] |= e->reach[other * e->words + i];
    }
    e->reach[stage * e->words + other / 64] |= UINT64_C(1) << (other % 64);
}

// Whether `stage` may have waited for `other`, by their times.
static bool may_wait(const struct edges *e, uint32_t stage, uint32_t other)
{
    const struct import_stage *stages = e->job->stages;
    bool unread = !e->read[other] && other != e->last;

    return (unread || !e->job->edges_known || stages[stage].is_unlisted) &&
           stages[other].end_ns <= stages[stage].start_ns;
}

// The latest of those that it may have waited for: what these waited for is waited for already.
static void infer_inputs(struct edges *e, uint32_t stage, uint32_t *candidates, uint32_t n)
{
    for (uint32_t i = n; i > 0; i--) {
        if (reaches(e, stage, candidates[i - 1])) {
            candidates[i - 1] = UINT32_MAX;
        } else {
            add_reach(e, stage, candidates[i - 1]);
        }
    }
    for (uint32_t i = 0; i < n; i++) {
        if (candidates[i] != UINT32_MAX) {
            import_job_add_edge(e->job, candidates[i], stage, false);
        }
    }
}

static void infer_all(struct edges *e, uint32_t *candidates)
{
    uint32_t n_recorded = e->job->n_edges;

    for (uint32_t i = 0; i < e->job->n_stages; i++) {
        uint32_t stage = e->by_start[i].order;
        uint32_t n = 0;

        for (uint32_t k = 0; k < n_recorded && e->waits[stage]; k++) {
            if (e->job->edges[k].to == stage) {
                add_reach(e, stage, e->job->edges[k].from);
            }
        }
        for (uint32_t k = 0; k < i && !e->waits[stage]; k++) {
            if (may_wait(e, stage, e->by_start[k].order)) {
                candidates[n++] = e->by_start[k].order;
            }
        }
        infer_inputs(e, stage, candidates, n);
    }
    // If a stage's inputs are unknown, so is which results only the driver has read.
    bool is_guess = !e->job->edges_known || import_job_count_unlisted(e->job) > 0;
    for (uint32_t k = n_recorded; k < e->job->n_edges; k++) {
        e->job->edges[k].is_assumed = is_guess;
    }
}

static void look(struct edges *e)
{
    const struct import_job *job = e->job;

    for (uint32_t i = 0; i < job->n_edges; i++) {
        e->read[job->edges[i].from] = true;
        e->waits[job->edges[i].to] = true;
    }
    for (uint32_t i = 0; i < job->n_stages; i++) {
        e->by_start[i] = (struct import_ranked){job->stages[i].start_ns, i};
        e->last = job->stages[i].end_ns > job->stages[e->last].end_ns ? i : e->last;
    }
}

void import_edges_infer(struct import_job *job)
{
    struct edges e = {.job = job, .words = job->n_stages / 64 + 1};
    uint32_t *candidates = util_calloc((size_t)job->n_stages + 1, sizeof *candidates);

    e.reach = util_calloc((size_t)job->n_stages * e.words + 1, sizeof *e.reach);
    e.read = util_calloc((size_t)job->n_stages + 1, sizeof *e.read);
    e.waits = util_calloc((size_t)job->n_stages + 1, sizeof *e.waits);
    e.by_start = util_calloc((size_t)job->n_stages + 1, sizeof *e.by_start);
    look(&e);
    import_sort(e.by_start, job->n_stages);
    infer_all(&e, candidates);
    free(candidates);
    free(e.reach);
    free(e.read);
    free(e.waits);
    free(e.by_start);
}
