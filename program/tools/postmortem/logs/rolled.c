// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/postmortem/logs/rolled.h"
#include "util/allocate.h"
#include "util/sort.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

static bool ends_with(const char *path, size_t size, const char *end)
{
    return size > strlen(end) && memcmp(path + size - strlen(end), end, strlen(end)) == 0;
}

// How many digits stand before `size`.
static size_t digits_before(const char *path, size_t size)
{
    size_t count = 0;

    while (count < size && isdigit((unsigned char)path[size - 1 - count]) != 0) {
        count++;
    }
    return count;
}

// The size without a date at the end, "-2026-12-18" or ".20261218"; the same where there is none.
static size_t without_date(const char *path, size_t size)
{
    bool dashes = size > 11 && digits_before(path, size) == 2 && path[size - 3] == '-' &&
                  digits_before(path, size - 3) == 2 && path[size - 6] == '-' &&
                  digits_before(path, size - 6) == 4;
    size_t date = dashes ? 10 : digits_before(path, size) == 8 ? 8 : 0;

    return date > 0 && size > date + 1 && strchr("-._", path[size - date - 1]) != NULL
               ? size - date - 1
               : size;
}

// The size without one ending more; the same where there is none. A number counts behind a point,
// and behind a date: "jobmanager-1" and "jobmanager-2" are no parts of one log.
static size_t without_end(const char *path, size_t size)
{
    static const char *const endings[] = {".gz", ".zst", ".log", ".out"};
    size_t digits = digits_before(path, size);
    size_t numbered = size > digits + 1 ? size - digits - 1 : size;

    for (size_t i = 0; i < sizeof endings / sizeof endings[0]; i++) {
        if (ends_with(path, size, endings[i])) {
            return size - strlen(endings[i]);
        }
    }
    if (without_date(path, size) < size) {
        return without_date(path, size);
    }
    if (digits == 0 || numbered == size) {
        return size;
    }
    return path[numbered] == '.' || (path[numbered] == '-' &&
                                     without_date(path, numbered) < numbered)
               ? numbered
               : size;
}

size_t story_rolled_stem(const char *path)
{
    size_t size = strlen(path);

    while (without_end(path, size) < size) {
        size = without_end(path, size);
    }
    return size;
}

static bool same_log(const struct story_process *a, const struct story_process *b)
{
    size_t size = story_rolled_stem(a->file);

    return size == story_rolled_stem(b->file) && memcmp(a->file, b->file, size) == 0 &&
           strcmp(a->source, b->source) == 0;
}

// The part that the process's log goes on from: the last that ended before it. Itself: none, as
// where a process says first which Flink it is.
static uint32_t part_before(const struct story *story, uint32_t process)
{
    const struct story_process *p = &story->processes[process];
    uint32_t found = process;

    if (p->goes_on != 0) {
        return p->goes_on - 1;
    }
    for (uint32_t i = 0; i < story->n_processes && p->version[0] == '\0' && p->first_ms != 0; i++) {
        const struct story_process *other = &story->processes[i];

        if (i != process && other->first_ms != 0 && other->last_ms <= p->first_ms &&
            (other->first_ms < p->first_ms || i < process) && same_log(other, p) &&
            (found == process || other->last_ms > story->processes[found].last_ms)) {
            found = i;
        }
    }
    return found;
}

struct part {
    uint32_t process; // as it was read
    uint32_t whole;   // the process that it is a part of
    int64_t first_ms;
};

static bool is_before(const void *left, const void *right, const void *context)
{
    const struct part *a = left;
    const struct part *b = right;

    (void)context;
    if (a->whole != b->whole) {
        return a->whole < b->whole;
    }
    return a->first_ms < b->first_ms || (a->first_ms == b->first_ms && a->process < b->process);
}

static void find_parts(struct story *story, struct part *parts)
{
    for (uint32_t i = 0; i < story->n_processes; i++) {
        parts[i] = (struct part){i, part_before(story, i), story->processes[i].first_ms};
    }
    for (uint32_t i = 0; i < story->n_processes; i++) {
        struct story_process *whole;

        while (parts[parts[i].whole].whole != parts[i].whole) {
            parts[i].whole = parts[parts[i].whole].whole;
        }
        whole = &story->processes[parts[i].whole];
        if (story->processes[i].last_ms > whole->last_ms) {
            whole->last_ms = story->processes[i].last_ms;
        }
        whole->leads = whole->leads || story->processes[i].leads;
    }
    for (uint32_t i = 0; i < story->n_processes; i++) {
        story->processes[i].leads = story->processes[parts[i].whole].leads;
    }
}

// Moves the events, which lie by file and line, to where their part's begin.
static void place(struct story *story, const struct part *parts, uint32_t *begins,
                  struct story_event *into)
{
    uint32_t begin = 0;

    for (uint32_t i = 0; i < story->n_events; i++) {
        begins[story->events[i].file]++;
    }
    for (uint32_t i = 0; i < story->n_processes; i++) {
        uint32_t count = begins[parts[i].process];

        begins[parts[i].process] = begin;
        begin += count;
    }
    for (uint32_t i = 0; i < story->n_events; i++) {
        into[begins[story->events[i].file]++] = story->events[i];
    }
}

void story_join_rolled(struct story *story)
{
    struct part *parts = util_calloc((size_t)story->n_processes + 1, sizeof *parts);
    uint32_t *begins = util_calloc((size_t)story->n_processes + 1, sizeof *begins);
    struct story_event *events = util_calloc((size_t)story->n_events + 1, sizeof *events);

    find_parts(story, parts);
    for (uint32_t i = 0; i < story->n_events; i++) {
        story->events[i].process = parts[story->events[i].file].whole;
    }
    for (uint32_t i = 0; i < story->n_silences; i++) {
        story->silences[i].process = parts[story->silences[i].process].whole;
    }
    util_sort(parts, story->n_processes, sizeof *parts, is_before, NULL);
    place(story, parts, begins, events);
    free(story->events);
    story->events = events;
    story->events_capacity = story->n_events + 1;
    free(parts);
    free(begins);
}
