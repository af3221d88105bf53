// SPDX-License-Identifier: GPL-3.0-or-later
//
// The table of invariants.
#include <string.h>

#include "models/invariants.h"
#include "sim/assert.h"
#include "sim/banned.h"

static const struct model_invariant_info invariants[] = {
    {"S1", "no acknowledged event is ever missing from replay", "H5 H11 H12 H16", true},
    {"S2", "replay of one JobManager's log is a prefix of what it wrote", "H1 H5 H9 H11 H12 H16",
     true},
    {"S3", "the replayed state equals that of an independent reader", "", true},
    {"S4", "a torn or corrupt tail is detected, reported once, and ignored", "", true},
    {"S5", "corruption before an acknowledged event is reported, never skipped silently",
     "H11 H12 H16", true},
    {"S6", "bytes consumed are the bytes of decoded events and their framing", "", true},
    {"S7", "every log that JobManagers wrote can be decoded", "H1 H5 H9 H11 H12 H16 H44", true},
    {"S8", "the bytes waiting to be written stay within their limit", "", true},
    {"S9", "the oldest event that is not durable is at most a flush interval and one I/O old",
     "H14", true},
    {"S10", "events accepted are durable, waiting, or lost and reported", "", true},
    {"S11", "a write error is reported, and nothing later is durable until a checkpoint", "H1 H4",
     true},
    {"S12", "no file has two writers, and a fenced writer's bytes are never replayed", "H16 H19",
     true},
    {"S13", "file indices strictly increase; a gap in the listing is never the end of the log",
     "H12", true},
    {"S14", "clean-up removes only this job's files, and only after a final state", "", true},
    {"S15", "store calls obey the profile and the order of one file", "", true},
    {"S16", "all bytes written are stored, lost with their writer, or removed", "", true},
    {"S17", "events become durable, and logging resumes, as soon as the policies promise", "",
     true},
    {"S18", "a successor recovers what protected_now and the result of STOP promise", "", true},
    {"S19", "bytes written and the log's size stay within their bounds, however long a fault lasts",
     "", true},
    {"S20", "an event waits for few commits of earlier events, however slow the storage is", "",
     true},
    {"N1", "two snapshots of one component are a min-pause apart, except the forced ones", "",
     true},
    {"N2", "a snapshot becomes usable only with the event that refers to it", "", true},
    {"N3", "state from snapshot and later events is the state from all events", "H5 H9", true},
    {"N4", "incremental chains have no missing base", "H27", false},
    {"N5", "a failed or late snapshot changes nothing recoverable", "", true},
    {"N6", "snapshot bytes stay within the budget that min-pause implies", "", true},
    {"R1", "the recovered state is that of the latest legal recovery point", "H2 H16 H20", true},
    {"R2", "recovery is idempotent: recovering twice is recovering once", "H5 H9 H11 H12 H16 H19",
     true},
    {"R3", "any number of crashes during a recovery gives the same final state", "", false},
    {"R4", "recovery never writes to the files of earlier JobManagers", "", true},
    {"R5", "recovery ends within its bound", "", true},
    {"R6", "exactly one of success and failure of a recovery is reported", "", true},
    {"R7", "a failed recovery falls back to a clean start", "", true},
    {"R8", "more surviving bytes never give an older state", "H11", false},
    {"R9", "messages of earlier JobManagers are rejected", "", true},
    {"R10", "at most one JobManager acts on TaskManagers and storage at any time", "H16", true},
    {"R11", "an unknown event type is rejected, not skipped", "H11", false},
    {"R12", "the phases of a failover add up to its duration", "", true},
    {"R13", "the JobManager does not run out of heap", "H41", true},
    {"R14", "a restored subtask has its payload, size and TaskManager, and this job's plan", "H16",
     true},
    {"R15", "a duplicate event is rejected, and a rejected event or JobManager changes nothing", "",
     true},
    {"R16",
     "a recovery restores forward groups, filters, a HybridSource, a tier and shared outputs",
     "H45 H48 H49 H55 H56", true},
    {"R17", "if only JobManagers fail, no recovery needs a released partition", "", true},
    {"T1", "no subtask finishes twice without a reset in between", "", true},
    {"T2", "a reset also resets all subtasks that consumed the result", "H29", true},
    {"T3", "a subtask starts only when its inputs are available", "", true},
    {"T4", "no consumer mixes partitions of two attempts of one producer",
     "H2 H5 H9 H11 H12 H16 H19 H20 H21 H29", true},
    {"T5", "attempt ids are never reused", "", true},
    {"T6", "a parallelism decided before the crash is unchanged after it", "", true},
    {"T7", "the job's commit and side effects happen exactly once", "H38", true},
    {"T8", "useful and lost work are the busy time, and each lost attempt has one cause", "", true},
    {"T9", "no finished subtask runs again without a recorded reason", "H5 H9 H11 H12 H16 H19 H21",
     true},
    {"T10", "every split and every partition consumed came from exactly one attempt",
     "H2 H5 H9 H11 H12 H16 H19 H20 H21 H29", true},
    {"T11", "each split of an InputFormat source is read once", "H39", true},
    {"T12", "the rows of every finished subtask reach the output", "H45 H46 H47", true},
    {"W1", "a TaskManager that reconnects in time keeps its partitions", "H35 H36", true},
    {"W2", "no partition is tracked on a lost TaskManager", "", true},
    {"W3", "a needed partition is kept, or its producer is reset", "H30 H33", true},
    {"W4", "no partition leaks", "H11 H19 H20 H29 H31 H33 H34 H42 H43 H44 H45", true},
    {"W5", "a TaskManager never serves data of a superseded attempt", "", true},
    {"W6", "slots are never oversubscribed", "", true},
    {"W7", "a partition report fits into one message", "H42", true},
    {"W8", "partition reports are handled one at a time", "H43", true},
    {"W9", "with release-after: recovery-point, a release waits for a durable one", "", true},
    {"W10", "a partition that no successor can need is released in time", "", true},
    {"L1", "when faults stop, the job reaches a final state", "H7 H18 H24 H40 H44 H54", true},
    {"L2", "recovery time stays within the scenario's limit", "", false},
    {"L3", "no crash loop", "", false},
    {"L4", "the event queue is never empty while work remains", "H7 H18 H24 H40 H44 H54", true},
    {"L5", "no busy loop occurs at one instant of simulated time", "", true},
    {"L6", "when faults stop, THROTTLE ends, the log catches up, and STOP completes", "", true},
    {"L7", "every finish becomes recoverable in time, whatever other stages do", "", true},
};

static const struct model_invariant_coverage coverages[] = {
    {"N4", "librecoup stores only complete snapshots.", "N2", NULL, NULL},
    {"R3", "It compares several recoveries.", NULL, "tests/recovery/testing/test_power_loss.c",
     "crash_in_recovery_leads_to_the_same_state"},
    {"R8", "It compares several recoveries.", NULL, "tests/models/checks/test_across_runs.c",
     "R8_a_longer_log_restores_no_less"},
    {"R11", "No simulated JobManager writes an unknown type.", NULL,
     "tests/recovery/log/test_reader.c", "hardened_unknown_type"},
    {"L2", "A scenario states the limit in expect.outage, and R5 bounds the waits.", NULL,
     "tests/checks/docs/test_invariants.py", "test_a_long_outage_fails_its_expectation"},
    {"L3", "A simulated JobManager crashes only when a fault is injected.", NULL,
     "tests/models/checks/test_across_runs.c", "L3_crashes_without_progress_leave_nothing_behind"},
};

const struct model_invariant_coverage *model_invariant_coverage(const char *id)
{
    for (size_t i = 0; i < sizeof(coverages) / sizeof(coverages[0]); i++) {
        if (strcmp(coverages[i].id, id) == 0) {
            return &coverages[i];
        }
    }
    return NULL;
}

uint32_t model_invariant_count(void)
{
    return (uint32_t)(sizeof(invariants) / sizeof(invariants[0]));
}

const struct model_invariant_info *model_invariant_info(uint32_t index)
{
    SIM_ASSERT(index < model_invariant_count());
    SIM_ASSERT(invariants[index].hazards != NULL);
    return &invariants[index];
}

const struct model_invariant_info *model_invariant_find(const char *id)
{
    SIM_ASSERT(id != NULL);
    for (uint32_t i = 0; i < model_invariant_count(); i++) {
        if (strcmp(invariants[i].id, id) == 0) {
            return &invariants[i];
        }
    }
    return NULL;
}
