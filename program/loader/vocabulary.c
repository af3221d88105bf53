// SPDX-License-Identifier: GPL-3.0-or-later
#include "loader/vocabulary.h"

#include <ctype.h>
#include <string.h>

#include "loader/flink_keys.h"

#define CONFIG_PREFIX "config."
#define OPTION(name, key) {SCENARIO_NAMES_PATH, true, name, CONFIG_PREFIX key},
#define PATH(name, path) {SCENARIO_NAMES_PATH, false, name, path},
#define METRIC(name, metric) {SCENARIO_NAMES_METRIC, false, name, metric},

// clang-format off
static const struct scenario_short_name short_names[] = {
    // These name the axes of --vary. Another OPTION would rename an axis of stored sweeps.
    OPTION("min-pause", "execution.batch.job-recovery.snapshot.min-pause")
    OPTION("flush-interval", "job-event.store.write-buffer.flush-interval")
    OPTION("buffer-size", "job-event.store.write-buffer.size")
    OPTION("recovery-timeout", "execution.batch.job-recovery.previous-worker.recovery.timeout")
    OPTION("lease-duration", "high-availability.kubernetes.leader-election.lease-duration")
    OPTION("session-timeout", "high-availability.zookeeper.client.session-timeout")
    OPTION("restart-delay", "restart-strategy.exponential-delay.initial-backoff")
    PATH("heartbeat-timeout", CONFIG_PREFIX "heartbeat.timeout")
    PATH("workers", "cluster.workers")
    PATH("slots", "cluster.slots")
    // The labels of screens, and the columns of v_setting.
    METRIC("duration", "makespan")
    METRIC("job-duration", "makespan")
    METRIC("fault-free-duration", "faultless-makespan")
    METRIC("delay-min", "effective-delay")
    METRIC("failover", "outage")
    METRIC("subtasks-lost", "finished-forgotten")
    METRIC("lost", "lost-work")
    METRIC("lost-slot-h", "lost-work")
    METRIC("lost-slot-hours", "lost-work")
    METRIC("bytes", "io-event-store-bytes")
    METRIC("written", "io-event-store-bytes")
    METRIC("bytes-written", "io-event-store-bytes")
    METRIC("event-log-written", "io-event-store-bytes")
    METRIC("snapshots", "io-event-store-snapshots")
    METRIC("requests", "io-server-requests")
    METRIC("event-log-requests", "io-server-requests")
    METRIC("price", "io-cost-nanousd")
    METRIC("event-log-price", "io-cost-nanousd")
    METRIC("heap", "heap-needed")
};
// clang-format on

#define SHORT_NAMES_COUNT (sizeof(short_names) / sizeof(short_names[0]))

const struct scenario_short_name *scenario_short_name_at(uint32_t index)
{
    return index < SHORT_NAMES_COUNT ? &short_names[index] : NULL;
}

static int fold(char c)
{
    return c == '_' || c == ' ' ? '-' : tolower((unsigned char)c);
}

bool scenario_name_matches(const char *written, const char *name)
{
    while (*name != '\0' && fold(*written) == fold(*name)) {
        written++;
        name++;
    }
    return *written == '\0' && *name == '\0';
}

const struct scenario_short_name *scenario_short_name_find(enum scenario_name_kind kind,
                                                           const char *written)
{
    for (size_t i = 0; i < SHORT_NAMES_COUNT; i++) {
        if (short_names[i].kind == kind && scenario_name_matches(written, short_names[i].name)) {
            return &short_names[i];
        }
    }
    return NULL;
}

const char *scenario_full_name(enum scenario_name_kind kind, const char *written)
{
    const struct scenario_short_name *row = scenario_short_name_find(kind, written);
    return row != NULL ? row->full : written;
}

const char *scenario_option_short_name(const char *path)
{
    const char *key = scenario_flink_key_of_path(path);
    for (size_t i = 0; key != NULL && i < SHORT_NAMES_COUNT; i++) {
        const struct scenario_short_name *row = &short_names[i];
        if (row->is_preferred && strcmp(key, row->full + strlen(CONFIG_PREFIX)) == 0) {
            return row->name;
        }
    }
    return NULL;
}
