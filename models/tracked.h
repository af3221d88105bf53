// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a run depends on, so that it can stand for other configurations (experiment/trunk.h).
//
// A tracked option is one that most runs use late or never. The world's configuration has zeros in
// their place, and the model reads them only through world_option, which records the use. So no use
// can go unrecorded. Every other part of a configuration counts as used from the start.
#ifndef RECOUP_MODELS_TRACKED_H
#define RECOUP_MODELS_TRACKED_H

#include "models/config.h"

// X(name, type, member of struct model_config)
#define MODEL_TRACKED_OPTIONS(X)                                                                   \
    X(HEARTBEAT_INTERVAL, int64_t, timeouts.heartbeat_interval_ns)                                 \
    X(HEARTBEAT_TIMEOUT, int64_t, timeouts.heartbeat_timeout_ns)                                   \
    X(MASTER_HEARTBEAT_TIMEOUT, int64_t, timeouts.master_heartbeat_timeout_ns)                     \
    X(HEARTBEAT_FAILURES, int32_t, timeouts.heartbeat_rpc_failures)                                \
    X(FIRST_REGISTRATION, int64_t, timeouts.registration_initial_timeout_ns)                       \
    X(RETENTION, int64_t, timeouts.worker_registration_timeout_ns)                                 \
    X(SLOT_TIMEOUT, int64_t, timeouts.slot_timeout_ns)                                             \
    X(ASK_TIMEOUT, int64_t, timeouts.ask_timeout_ns)                                               \
    X(SESSION_TIMEOUT, int64_t, ha.session_timeout_ns)                                             \
    X(TOLERATES_SUSPENDED, bool, ha.tolerates_suspended)                                           \
    X(LEASE_DURATION, int64_t, ha.lease_duration_ns)                                               \
    X(RENEW_DEADLINE, int64_t, ha.renew_deadline_ns)                                               \
    X(WORKER_WAIT, int64_t, options.worker_recovery_timeout_ns)                                    \
    X(WORKER_DETECTION, int64_t, options.worker_detection_ns)                                      \
    X(RESTART_KIND, enum model_restart_kind, restart.kind)                                         \
    X(RESTART_ATTEMPTS, uint32_t, restart.attempts)                                                \
    X(RESTART_DELAY, int64_t, restart.delay_ns)                                                    \
    X(RESTART_INTERVAL, int64_t, restart.interval_ns)                                              \
    X(RESTART_DELAY_MAX, int64_t, restart.delay_max_ns)                                            \
    X(RESTART_MULTIPLIER, int64_t, restart.backoff_multiplier_nano)                                \
    X(RESTART_RESET, int64_t, restart.reset_threshold_ns)                                          \
    X(MASTER_ATTEMPTS, uint32_t, master.attempts)                                                  \
    X(DIES_ON_SIGTERM, bool, master.dies_on_sigterm)                                               \
    X(IS_PID_1, bool, master.is_pid_1)                                                             \
    X(ONE_REMOTE_THREAD, bool, master.has_one_remote_thread)

enum model_option {
#define X(name, type, member) MODEL_OPTION_##name,
    MODEL_TRACKED_OPTIONS(X)
#undef X
        MODEL_OPTIONS
};

// Sets of tracked options.
#define MODEL_OPTION_BIT(option) (UINT32_C(1) << (option))
#define MODEL_ALL_OPTIONS (MODEL_OPTION_BIT(MODEL_OPTIONS) - 1)

struct model_tracked {
    int64_t values[MODEL_OPTIONS];
};

// Reads the tracked options of a configuration.
void model_tracked_read(struct model_tracked *tracked, const struct model_config *config);
// Writes them into a configuration.
void model_tracked_write(const struct model_tracked *tracked, struct model_config *config);
// Whether two configurations agree in a set of options.
bool model_tracked_agree(const struct model_tracked *a, const struct model_tracked *b,
                         uint32_t options);

// A hash of 128 bits. It depends on the layout of the structures, so it must not be stored.
struct model_digest {
    uint64_t low, high;
};

// Adds bytes to a digest, which starts as zero.
void model_digest_add(struct model_digest *digest, const void *bytes, size_t size);
// Whether two digests are equal.
bool model_digest_equals(struct model_digest a, struct model_digest b);
// The digest of a configuration without its name, its seed, its faults and its tracked options.
struct model_digest model_digest_setup(const struct model_config *config);
// Adds the faults.
void model_digest_faults(struct model_digest *digest, const struct model_config *config);
// Adds those that are not spread over the job.
void model_digest_unspread_faults(struct model_digest *digest, const struct model_config *config);
// Adds what the faults leave in the state of a run before the first one strikes.
void model_digest_sleeping_faults(struct model_digest *digest, const struct model_config *config);
// Adds what else decides when they strike.
void model_digest_fault_times(struct model_digest *digest, const struct model_config *config);
// Hashes the listed times and lengths of a fault.
uint64_t model_digest_lists(const struct model_fault *fault);

#endif
