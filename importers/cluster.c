// SPDX-License-Identifier: GPL-3.0-or-later
//
// Workers and slots, from which tasks ran where at the same time. A worker has as many slots as it
// worked on for at least one hundredth of its busy time: schedulers report an end late, so that for
// moments one task more than there are slots seems to run.
#include <stdlib.h>

#include "importers/shape.h"
#include "models/config.h"

struct worker_now {
    uint32_t running;
    int64_t since_ns; // the last change
};

// Starts and ends by time; at one instant ends come first. `order` is the task.
static struct import_ranked *changes_of(const struct import_job *job, int64_t base_ns)
{
    struct import_ranked *changes = malloc((2 * (size_t)job->n_tasks + 1) * sizeof *changes);

    for (size_t i = 0; changes != NULL && i < job->n_tasks; i++) {
        int64_t start_ns = job->tasks[i].start_ns - base_ns;

        changes[2 * i] = (struct import_ranked){2 * start_ns + 1, (uint32_t)i};
        changes[2 * i + 1] =
            (struct import_ranked){2 * (start_ns + job->tasks[i].duration_ns), (uint32_t)i};
    }
    if (changes != NULL) {
        import_sort(changes, 2 * job->n_tasks);
    }
    return changes;
}

// Adds up how long workers ran how many tasks at once; more than can be are as many as can be.
static void measure(const struct import_job *job, const struct import_ranked *changes,
                    struct worker_now *workers, int64_t time_at[MODEL_SLOTS_MAX + 1])
{
    for (uint64_t i = 0; i < 2 * (uint64_t)job->n_tasks; i++) {
        uint32_t worker = job->tasks[changes[i].order].worker;
        int64_t now_ns = changes[i].key / 2;
        bool starts = changes[i].key % 2 != 0;
        struct worker_now *w;

        if (worker == UINT32_MAX) {
            continue; // nobody knows beside which others it ran
        }
        w = &workers[worker];
        time_at[w->running < MODEL_SLOTS_MAX ? w->running : MODEL_SLOTS_MAX] +=
            now_ns - w->since_ns;
        w->since_ns = now_ns;
        w->running += starts ? 1 : w->running > 0 ? UINT32_MAX : 0;
    }
}

static uint32_t slots_of(const int64_t time_at[MODEL_SLOTS_MAX + 1])
{
    double busy_ns = 0;
    double above_ns = 0;

    for (uint32_t n = 1; n <= MODEL_SLOTS_MAX; n++) {
        busy_ns += (double)time_at[n];
    }
    for (uint32_t n = MODEL_SLOTS_MAX; n > 1; n--) {
        above_ns += (double)time_at[n];
        if (above_ns > 0 && above_ns >= busy_ns / 100) {
            return n;
        }
    }
    return 1;
}

// Without a word about workers each slot is one, as by Flink's default.
static uint32_t widest(const struct import_job *job)
{
    uint32_t most = 1;

    for (uint32_t i = 0; i < job->n_stages; i++) {
        most = job->stages[i].count > most ? job->stages[i].count : most;
    }
    return most < MODEL_WORKERS_MAX ? most : MODEL_WORKERS_MAX;
}

bool import_cluster_infer(struct import_job *job, bool *known)
{
    struct worker_now *workers;
    struct import_ranked *changes;
    int64_t time_at[MODEL_SLOTS_MAX + 1] = {0};
    int64_t base_ns = INT64_MAX;

    *known = job->workers > 0;
    if (job->workers == 0) {
        job->workers = widest(job);
        job->slots = 1;
    }
    if (job->slots > 0) {
        return true;
    }
    for (uint32_t i = 0; i < job->n_tasks; i++) {
        base_ns = job->tasks[i].start_ns < base_ns ? job->tasks[i].start_ns : base_ns;
    }
    workers = calloc(job->workers, sizeof *workers);
    changes = changes_of(job, base_ns);
    job->failed = workers == NULL || changes == NULL;
    if (!job->failed) {
        measure(job, changes, workers, time_at);
        job->slots = slots_of(time_at);
    }
    free(workers);
    free(changes);
    return !job->failed;
}
