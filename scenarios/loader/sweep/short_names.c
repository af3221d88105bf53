// SPDX-License-Identifier: GPL-3.0-or-later
//
// The short names of the Flink options that sweeps vary most often.
#include <string.h>

#include "scenarios/loader/flink_keys.h"
#include "scenarios/loader/sweep/parts.h"

static const struct {
    const char *name, *key;
} short_names[] = {
    {"min-pause", "execution.batch.job-recovery.snapshot.min-pause"},
    {"flush-interval", "job-event.store.write-buffer.flush-interval"},
    {"buffer-size", "job-event.store.write-buffer.size"},
    {"recovery-timeout", "execution.batch.job-recovery.previous-worker.recovery.timeout"},
    {"lease-duration", "high-availability.kubernetes.leader-election.lease-duration"},
    {"session-timeout", "high-availability.zookeeper.client.session-timeout"},
};

#define SHORT_NAMES_COUNT (sizeof(short_names) / sizeof(short_names[0]))

static const char *key_of(const char *name)
{
    for (size_t i = 0; i < SHORT_NAMES_COUNT; i++) {
        if (strcmp(name, short_names[i].name) == 0) {
            return short_names[i].key;
        }
    }
    return NULL;
}

const char *scenario_axis_option(const char *path)
{
    const char *key = key_of(path);
    return key != NULL ? key : scenario_flink_key_of_path(path);
}

const char *scenario_axis_short_name(const char *path)
{
    const char *key = scenario_axis_option(path);
    for (size_t i = 0; key != NULL && i < SHORT_NAMES_COUNT; i++) {
        if (strcmp(key, short_names[i].key) == 0) {
            return short_names[i].name;
        }
    }
    return NULL;
}

const char *sweep_full_path(struct sweep_reader *reader, const char *path,
                            struct scenario_place place)
{
    struct scenario_loader *loader = &reader->loader;
    struct scenario_nearest nearest;
    const char *key = key_of(path);
    if (key != NULL) {
        return scenario_print(&loader->memory, "config.%s", key);
    }
    // The scenario would reject a misspelled short name too, but could not suggest the right one.
    scenario_nearest_init(&nearest, path);
    for (size_t i = 0; strchr(path, '.') == NULL && i < SHORT_NAMES_COUNT; i++) {
        scenario_nearest_offer(&nearest, short_names[i].name);
    }
    if (nearest.best != NULL && scenario_options_find(SCENARIO_SECTION_ROOT, path) == NULL) {
        scenario_error(loader, place, "unknown path '%s'%s", scenario_quote(loader, path),
                       scenario_nearest_text(loader, &nearest));
        return NULL;
    }
    return path;
}
