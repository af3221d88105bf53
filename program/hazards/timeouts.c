// SPDX-License-Identifier: GPL-3.0-or-later
#include "hazards/timeouts.h"

#include <string.h>

#include "hazards/keys.h"

bool hazard_is_log_setting(const char *key)
{
    return key != NULL &&
           (strcmp(key, KEY_MIN_PAUSE) == 0 || strcmp(key, KEY_FLUSH_INTERVAL) == 0 ||
            strcmp(key, KEY_BUFFER_SIZE) == 0);
}

bool hazard_acts_on_delay(const char *key, bool is_duration)
{
    return key != NULL && is_duration && !hazard_is_log_setting(key);
}

struct hazard_timeout_sides hazard_timeout_sides(const char *key)
{
    static const struct {
        const char *key;
        struct hazard_timeout_sides sides;
    } rows[] = {
        // A dead process is reported by the platform or by its refused connections, long before
        // this timeout. A lost node is silent.
        {KEY_HEARTBEAT_TIMEOUT, {SCENARIO_FAILURE_WORKER_NODE_LOST, SCENARIO_FAILURE_PAUSED}},
        {KEY_HEARTBEAT_INTERVAL, {SCENARIO_FAILURE_WORKER_LOST, SCENARIO_FAILURE_NONE}},
        {KEY_LEASE, {SCENARIO_FAILURE_KILLED, SCENARIO_FAILURE_PAUSED}},
        {KEY_RENEW_DEADLINE, {SCENARIO_FAILURE_NONE, SCENARIO_FAILURE_PAUSED}},
        {KEY_SESSION_TIMEOUT, {SCENARIO_FAILURE_KILLED, SCENARIO_FAILURE_PAUSED}},
        {KEY_ASK_TIMEOUT, {SCENARIO_FAILURE_NONE, SCENARIO_FAILURE_PAUSED}},
        // It expires after a node loss. After a crash, it must not.
        {KEY_WORKER_WAIT, {SCENARIO_FAILURE_NODE_LOST, SCENARIO_FAILURE_KILLED}},
        // Subtasks that a pause has failed gain nothing by waiting.
        {KEY_INITIAL_BACKOFF, {SCENARIO_FAILURE_PAUSED, SCENARIO_FAILURE_WORKER_LOST}},
        {KEY_FIXED_DELAY, {SCENARIO_FAILURE_PAUSED, SCENARIO_FAILURE_WORKER_LOST}},
        {KEY_RATE_DELAY, {SCENARIO_FAILURE_PAUSED, SCENARIO_FAILURE_WORKER_LOST}}};
    for (size_t i = 0; key != NULL && i < sizeof(rows) / sizeof(rows[0]); i++) {
        if (strcmp(rows[i].key, key) == 0) {
            return rows[i].sides;
        }
    }
    return (struct hazard_timeout_sides){SCENARIO_FAILURE_NONE, SCENARIO_FAILURE_NONE};
}
