// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/postmortem/report_race.h"

#include <stdlib.h>
#include <string.h>

#include "hazards/check.h"
#include "models/report_race.h"
#include "tools/postmortem/logs/graphs.h"
#include "util/array.h"

#define REPORT_MS 5000 // from a TaskManager's registration until its report has surely arrived

bool race_is_possible(const struct logged_config *logged)
{
    struct scenario_flink_value threads =
        hazard_lookup(&logged->context, CONFIG_MASTER, SCENARIO_REMOTE_THREADS_MAX_KEY);

    return threads.number != 1;
}

bool race_failed_recovery(const struct story *story, uint32_t event)
{
    uint32_t process = story->events[event].process;

    while (event-- > 0 && story->events[event].process == process) {
        enum sign sign = story->events[event].sign;

        if (sign == SIGN_RECOVERS || sign == SIGN_REPLAYED || sign == SIGN_REPLAY_FAILED ||
            sign == SIGN_PARTITIONS) {
            return sign == SIGN_REPLAYED;
        }
    }
    return false;
}

bool race_may_have_lost_reports(const struct story *story, const struct story_failover *f)
{
    // A consumer that then misses a reported partition shows that TaskManagers released them.
    return f->missing > 0 && f->finished > MODEL_RACE_PARTITIONS_MIN &&
           f->evidence[SIGN_REPORT_TIMEOUT] != STORY_NONE &&
           f->evidence[SIGN_OUTPUT_GONE] == STORY_NONE &&
           story->events[f->evidence[SIGN_PARTITIONS]].reserves;
}

// The lines with which TaskManagers registered. Each has an ID and an address.
struct registrations {
    const char **lines;
    uint32_t n, capacity;
};

static struct registrations find_registrations(const struct story *story, uint32_t start,
                                               int64_t from_ms, int64_t to_ms)
{
    struct registrations found = {0};

    for (const struct story_event *e = story->events; e < story->events + story->n_events; e++) {
        if (e->sign == SIGN_WORKER_REGISTERS && e->process == story->events[start].process &&
            e->at_ms > from_ms && e->at_ms <= to_ms) {
            UTIL_ARRAY_RESERVE(found.lines, found.capacity, found.n + 1);
            found.lines[found.n++] = e->text;
        }
    }
    return found;
}

static bool contains(const struct registrations *list, const char *line)
{
    for (uint32_t i = 0; i < list->n; i++) {
        if (strcmp(list->lines[i], line) == 0) {
            return true;
        }
    }
    return false;
}

bool race_workers_returned(const struct story *story, const struct story_failover *f)
{
    struct registrations before = find_registrations(story, f->before, INT64_MIN, f->death_ms);
    struct registrations after =
        find_registrations(story, f->after, f->death_ms, f->running_ms - REPORT_MS);
    bool has_all = true;
    bool has_several = false;

    for (uint32_t i = 0; has_all && i < before.n; i++) {
        has_all = contains(&after, before.lines[i]);
        has_several = has_several || strcmp(before.lines[i], before.lines[0]) != 0;
    }
    free((void *)before.lines);
    free((void *)after.lines);
    return has_all && has_several;
}

uint32_t race_find_earlier_failure(const struct story *story, const struct story_failover *f)
{
    // A JobManager that neither failed its recovery nor scheduled a subtask left the log unchanged.
    while (f > story->failovers && f[-1].after == f->before && f[-1].works_ms == 0 &&
           f[-1].evidence[SIGN_RECOVERY_FAILED] == STORY_NONE) {
        f--;
    }
    const struct story_event *start = &story->events[f->before];
    bool has_replayed = false;

    for (uint32_t i = f->before;
         i < story->n_events && i != f->after && story->events[i].process == start->process; i++) {
        const struct story_event *e = &story->events[i];

        has_replayed = has_replayed || e->sign == SIGN_REPLAYED;
        if (e->sign == SIGN_RECOVERY_FAILED && !story_is_foreign(story, e, start->job)) {
            return has_replayed ? i : STORY_NONE;
        }
    }
    return STORY_NONE;
}
