// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/postmortem/logs/graphs.h"
#include "tools/postmortem/logs/runs.h"
#include "util/array.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include <jansson.h>

// The number of a graph from 1. Subtasks of one follow each other, so that the
// search mostly ends with the number before.
static uint32_t number_of(struct story *story, json_t *numbers, uint64_t id, uint32_t before)
{
    char key[17];

    if (before != 0 && story->graphs[before - 1].id == id) {
        return before;
    }
    (void)snprintf(key, sizeof key, "%" PRIx64, id);
    if (json_object_get(numbers, key) != NULL) {
        return (uint32_t)json_integer_value(json_object_get(numbers, key));
    }
    UTIL_ARRAY_RESERVE(story->graphs, story->graphs_capacity, story->n_graphs + 1);
    (void)json_object_set_new(numbers, key, json_integer(story->n_graphs + 1));
    story->graphs[story->n_graphs++] = (struct story_graph){.id = id, .at_ms = INT64_MAX};
    return story->n_graphs;
}

// A job's subtasks are scheduled, or taken from the event log, right after it has switched to that.
static bool begins_graph(const struct story_event *event)
{
    return event->sign == SIGN_JOB_STATE && (strcmp(event->state, "RUNNING") == 0 ||
                                             strcmp(event->state, "RECONCILING") == 0);
}

void story_find_graphs(struct story *story)
{
    json_t *numbers = json_object(); // of the graphs, by id
    const char *job = NULL;
    bool has_states = false; // a filtered log may show only the starts of jobs
    uint32_t number = 0;

    for (uint32_t i = 0; i < story->n_events; i++) {
        struct story_event *event = &story->events[i];
        struct story_graph *graph;

        if (i > 0 && event->process != story->events[i - 1].process) {
            job = NULL;
            has_states = false;
        }
        has_states = has_states || begins_graph(event);
        if (begins_graph(event) || story_is_cut_start(event) ||
            (event->sign == SIGN_JOB_STARTS && !has_states)) {
            job = event->job;
        }
        if (event->graph == 0) {
            continue;
        }
        number = number_of(story, numbers, event->graph, number);
        event->graph = number;
        graph = &story->graphs[number - 1];
        // The next JobManager tells of it, too, among those of other jobs that it recovers.
        if (event->sign == SIGN_GRAPH) {
            graph->job = event->job;
            graph->is_named = true;
        } else if (job != NULL && !graph->is_named && event->at_ms < graph->at_ms &&
                   graph->process != event->process + 1) {
            graph->job = job;
            graph->at_ms = event->at_ms;
        }
        graph->process = event->process + 1;
    }
    json_decref(numbers);
}

static const char *owner_of(const struct story *story, const struct story_event *event)
{
    return event->job != NULL  ? event->job
           : event->graph != 0 ? story->graphs[event->graph - 1].job
                               : NULL;
}

void story_find_last_events(struct story *story)
{
    json_t *last_by_job = NULL; // within one process
    uint32_t last_unowned = 0;

    for (uint32_t i = story->n_events; i-- > 0;) {
        struct story_event *event = &story->events[i];
        const char *owner = owner_of(story, event);

        if (last_by_job == NULL || event->process != event[1].process) {
            json_decref(last_by_job);
            last_by_job = json_object();
            last_unowned = 0;
        }
        if (owner == NULL) {
            bool counts = event->has_subtask || event->sign == SIGN_CHECKPOINT;

            last_unowned = counts && last_unowned == 0 ? i : last_unowned;
            continue;
        }
        if (json_object_get(last_by_job, owner) == NULL) {
            (void)json_object_set_new_nocheck(last_by_job, owner, json_integer(i));
        }
        if (event->sign == SIGN_JOB_STARTS) {
            uint32_t last = (uint32_t)json_integer_value(json_object_get(last_by_job, owner));

            event->end = (last > last_unowned ? last : last_unowned) + 1;
        }
    }
    json_decref(last_by_job);
}

bool story_is_foreign(const struct story *story, const struct story_event *event, const char *job)
{
    const char *owner = owner_of(story, event);

    return owner != NULL && job != NULL && strcmp(owner, job) != 0;
}
