// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/incidents.h"

#include "models/world.h"

#include "sim/banned.h"

#define LIST_CHUNK_SHIFT 4u
#define ATTEMPTS_CHUNK_SHIFT 10u

void incidents_init(struct model_world *w)
{
    sim_chunks_init(&w->incidents.list, w->arena, sizeof(struct model_diagnosis), LIST_CHUNK_SHIFT);
    sim_chunks_init(&w->incidents.of_attempt, w->arena, sizeof(uint32_t), ATTEMPTS_CHUNK_SHIFT);
}

struct model_diagnosis incident_now(const struct model_world *w, enum model_incident incident,
                                    enum model_root_cause root)
{
    return (struct model_diagnosis){.incident = incident, .root = root, .at_ns = w->now_ns};
}

// One incident usually hits many attempts in a row, and they share its entry.
static bool add(struct sim_chunks *list, struct model_diagnosis diagnosis)
{
    uint64_t n = sim_chunks_count(list);
    struct model_diagnosis *last = n > 0 ? sim_chunks_at(list, n - 1) : NULL;

    if (last != NULL && last->incident == diagnosis.incident && last->root == diagnosis.root &&
        last->at_ns == diagnosis.at_ns) {
        return true;
    }
    last = n < UINT32_MAX ? sim_chunks_push(list) : NULL;
    if (last != NULL) {
        *last = diagnosis;
    }
    return last != NULL;
}

void incident_mark(struct model_world *w, uint32_t attempt, struct model_diagnosis diagnosis)
{
    struct model_incidents *all = &w->incidents;

    SIM_ASSERT(attempt < w->n_attempts);
    SIM_ASSERT(diagnosis.incident != MODEL_INCIDENT_NONE);
    bool ok = add(&all->list, diagnosis);
    while (ok && sim_chunks_count(&all->of_attempt) <= attempt) {
        ok = sim_chunks_push(&all->of_attempt) != NULL;
    }
    if (!ok) {
        w->error = SIM_ENOMEM;
        return;
    }
    *(uint32_t *)sim_chunks_at(&all->of_attempt, attempt) = (uint32_t)sim_chunks_count(&all->list);
}

struct model_diagnosis incident_of(const struct model_world *w, uint32_t attempt)
{
    const struct model_incidents *all = &w->incidents;
    uint32_t number = attempt < sim_chunks_count(&all->of_attempt)
                          ? *(const uint32_t *)sim_chunks_at(&all->of_attempt, attempt)
                          : 0;

    return number != 0 ? *(const struct model_diagnosis *)sim_chunks_at(&all->list, number - 1)
                       : (struct model_diagnosis){0};
}

void incident_fails_job(struct model_world *w, struct model_diagnosis diagnosis)
{
    SIM_ASSERT(model_incident_is_restartable(diagnosis.incident) || w->error != 0);
    // Any cluster can lose a TaskManager. The job fails of it only because of its restart strategy.
    if (diagnosis.root == MODEL_ROOT_WORKER_LOST) {
        diagnosis.root = MODEL_ROOT_NO_RESTART;
    }
    world_end_badly(w, MODEL_JOB_FAILED, diagnosis);
}
