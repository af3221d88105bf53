// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/store/track.h"

#include <stdlib.h>
#include <string.h>

#include "recovery/replay.h"
#include "util/allocate.h"

struct fate_words {
    const char *name;
    const char *sentence;
};

static const struct fate_words fates[STORE_FATES] = {
    [STORE_KEPT] = {"kept", "it stays finished"},
    [STORE_TAKEN_BACK] = {"taken-back", "a later record resets it"},
    [STORE_NOT_COUNTED] = {"not-counted", "its record follows damage (see recoup store verify)"},
    [STORE_NOT_COVERED] = {"not-covered", "no recovery point covers it"},
    [STORE_NO_COORDINATOR] = {"coordinator-unsupported",
                              "its stage's coordinator cannot be restored"},
    [STORE_NO_PARTITION] = {"partition-missing", "its partition is needed, but no worker has it"},
    [STORE_DOWNSTREAM] = {"downstream", "one of its inputs is reset"},
    [STORE_ALL_LOST] = {"recovery-failed", "the recovery failed"},
    [STORE_OTHER] = {"reset", "the new master resets it"},
};

const char *store_fate_name(enum store_fate fate)
{
    return fates[fate].name;
}

const char *store_fate_sentence(enum store_fate fate)
{
    return fates[fate].sentence;
}

void store_tracks_release(struct store_tracks *tracks)
{
    for (uint32_t i = 0; i < tracks->n_stages; i++) {
        free(tracks->stages[i].subtasks);
    }
    free(tracks->stages);
    memset(tracks, 0, sizeof *tracks);
}

struct store_subtask *store_track_find(struct store_tracks *tracks, uint32_t stage,
                                       uint32_t subtask)
{
    if (stage >= tracks->n_stages || subtask >= tracks->stages[stage].parallelism) {
        return NULL;
    }
    return &tracks->stages[stage].subtasks[subtask];
}

static void initialize(struct store_tracks *tracks, uint32_t stage, uint32_t parallelism)
{
    struct store_subtask *subtasks;

    if (stage >= RECOUP_STAGES_MAX || parallelism > RECOUP_PARALLELISM_MAX) {
        return; // the recovery refuses such a record
    }
    if (stage >= tracks->n_stages) {
        struct store_stage *stages = util_realloc(tracks->stages, (stage + 1) * sizeof *stages);

        memset(stages + tracks->n_stages, 0, (stage + 1 - tracks->n_stages) * sizeof *stages);
        tracks->stages = stages;
        tracks->n_stages = stage + 1;
    }
    if (parallelism <= tracks->stages[stage].parallelism) {
        return;
    }
    subtasks = util_realloc(tracks->stages[stage].subtasks, parallelism * sizeof *subtasks);
    memset(subtasks + tracks->stages[stage].parallelism, 0,
           (parallelism - tracks->stages[stage].parallelism) * sizeof *subtasks);
    tracks->stages[stage].subtasks = subtasks;
    tracks->stages[stage].parallelism = parallelism;
}

void store_track_file(struct store_tracks *tracks, const struct recoup__record *record)
{
    struct store_subtask *subtask;

    if (record->type == RECOUP__RECORD_INITIALIZED) {
        initialize(tracks, record->initialized.stage, record->initialized.parallelism);
        return;
    }
    if (record->type != RECOUP__RECORD_FINISHED && record->type != RECOUP__RECORD_SNAPSHOT) {
        return;
    }
    for (uint32_t i = 0; i < record->finished.n_snapshots; i++) {
        uint32_t coordinator = record->finished.snapshots[i].coordinator;

        if (coordinator < RECOUP_STAGES_MAX && coordinator >= tracks->n_coordinators) {
            tracks->n_coordinators = coordinator + 1;
        }
    }
    subtask = store_track_find(tracks, record->finished.stage, record->finished.subtask);
    if (subtask != NULL && record->type == RECOUP__RECORD_FINISHED) {
        subtask->flags |= STORE_IN_FILES;
    }
}

static void read_finished(struct store_tracks *tracks, const struct recoup__record *record)
{
    struct store_subtask *subtask =
        store_track_find(tracks, record->finished.stage, record->finished.subtask);

    if (subtask == NULL) {
        return;
    }
    subtask->attempt = record->finished.attempt;
    subtask->bytes = record->finished.bytes;
    subtask->worker = record->finished.worker;
    subtask->flags = STORE_IN_FILES | STORE_IN_LOG | STORE_WAS_READ;
    subtask->flags |= record->finished.has_partition ? STORE_HAS_PARTITION : 0;
    subtask->flags |= tracks->replacing ? STORE_REPEATED : 0;
}

static void read_reset(struct store_tracks *tracks, const struct recoup_range *range)
{
    for (uint32_t i = 0; i < range->count; i++) {
        struct store_subtask *subtask =
            i > UINT32_MAX - range->first
                ? NULL
                : store_track_find(tracks, range->stage, range->first + i);

        if (subtask == NULL) {
            return;
        }
        subtask->flags &= (uint8_t)~STORE_IN_LOG;
    }
}

// A checkpoint that replaces takes back whatever it does not repeat.
static void end_checkpoint(struct store_tracks *tracks)
{
    for (uint32_t i = 0; i < tracks->n_stages && tracks->replacing; i++) {
        for (uint32_t k = 0; k < tracks->stages[i].parallelism; k++) {
            uint8_t *flags = &tracks->stages[i].subtasks[k].flags;

            if ((*flags & STORE_REPEATED) == 0) {
                *flags &= (uint8_t)~STORE_IN_LOG;
            }
            *flags &= (uint8_t)~STORE_REPEATED;
        }
    }
    tracks->replacing = false;
}

void store_track_read(struct store_tracks *tracks, const struct recoup__record *record)
{
    if (record->type == RECOUP__RECORD_FINISHED) {
        read_finished(tracks, record);
    } else if (record->type == RECOUP__RECORD_RESET) {
        for (uint32_t i = 0; i < record->reset.n_ranges; i++) {
            read_reset(tracks, &record->reset.ranges[i]);
        }
    } else if (record->type == RECOUP__RECORD_CHECKPOINT_BEGIN) {
        tracks->replacing = record->checkpoint_begin.replaces;
    } else if (record->type == RECOUP__RECORD_CHECKPOINT_END) {
        end_checkpoint(tracks);
    }
}
