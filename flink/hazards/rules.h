// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the files of the doctor share; nothing else includes it.
#ifndef RECOUP_FLINK_HAZARDS_RULES_H
#define RECOUP_FLINK_HAZARDS_RULES_H

#include "flink/hazards/doctor.h"
#include "scenarios/loader/flink_keys.h"

#define RECOVERY_ENABLED "execution.batch.job-recovery.enabled"
#define STORAGE_DIR "high-availability.storageDir"
#define HA_TYPE "high-availability.type"

// What most rules ask about a configuration.
struct doctor_patient {
    const struct config *config;
    int ha;        // enum model_ha_kind; -1: a class that Recoup does not know
    bool streams;  // it takes checkpoints, so its jobs are no batch jobs
    bool recovers; // an election, and recovery switched on for the masters
    bool closes;   // the storage shows a file once it is closed
    bool local;    // the storage is a directory of the host
    enum scenario_flink_version version; // 0: not said
    bool *unsure;                        // a rule asked for a value that is filled in later
    bool is_old;                         // before 1.20, the first that recovers batch jobs
};

// Fills in line, sentence and lines, and returns true, where the rule applies.
typedef bool doctor_check(const struct doctor_patient *patient, struct doctor_finding *finding);

struct doctor_entry {
    struct doctor_rule rule;
    doctor_check *check; // NULL: each setting is looked at on its own (examine.c)
};

// Two values that Flink takes alone, but not together.
bool doctor_heartbeats_cross(const struct config *config, struct doctor_finding *finding);

extern const struct doctor_entry doctor_entries[];
extern const uint32_t doctor_entries_count;

#endif
