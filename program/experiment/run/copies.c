// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/run/copies.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "models/run.h"
#include "util/allocate.h"
#include "util/shown.h"
#include "util/units.h"

// The arguments of an attempt are subtask, attempt, master, lost, and for a copy also copy.
#define LOST_ARGUMENT 3u

static bool is_attempt(const struct sim_trace_record *record)
{
    return record->track >= MODEL_TRACK_WORKER && record->args_count > LOST_ARGUMENT;
}

bool run_is_copy(const struct sim_trace_record *record)
{
    return is_attempt(record) && record->args_count > LOST_ARGUMENT + 1;
}

static struct run_stage_copies *find_stage(struct run_copies *copies, const char *name)
{
    for (uint32_t i = 0; i < copies->n_stages; i++) {
        if (strcmp(copies->stages[i].name, name) == 0) {
            return &copies->stages[i];
        }
    }
    copies->stages =
        util_realloc(copies->stages, ((size_t)copies->n_stages + 1) * sizeof(*copies->stages));
    copies->stages[copies->n_stages] = (struct run_stage_copies){.name = util_strdup(name)};
    return &copies->stages[copies->n_stages++];
}

void run_copies_count(struct run_copies *copies, const struct sim_trace_record *record)
{
    const int64_t lost = is_attempt(record) ? record->arg_values[LOST_ARGUMENT] : 0;

    if (run_is_copy(record)) {
        struct run_stage_copies *stage = find_stage(copies, record->name);

        stage->n_won += lost == 0;
        stage->n_lost += lost != 0;
        stage->lost_ns += lost != 0 ? record->duration_ns : 0;
    } else if (lost == 1 + MODEL_CAUSE_SPECULATION) {
        find_stage(copies, record->name)->replaced_ns += record->duration_ns;
    }
}

void run_copies_describe(const struct run_stage_copies *stage, struct util_text *text)
{
    char cost[UTIL_UNITS_SIZE];

    util_shown(text, stage->name);
    util_text_format(text, ": %" PRIu32 " %s won", stage->n_won,
                     stage->n_won == 1 ? "copy" : "copies");
    if (stage->replaced_ns > 0) {
        util_text_format(text, ", and the overtaken attempts cost %s",
                         util_slot_time(cost, stage->replaced_ns));
    }
    util_text_format(text, "; %" PRIu32 " lost", stage->n_lost);
    if (stage->n_lost > 0) {
        util_text_format(text, ", and cost %s", util_slot_time(cost, stage->lost_ns));
    }
    util_text_char(text, '.');
}

void run_copies_release(struct run_copies *copies)
{
    for (uint32_t i = 0; i < copies->n_stages; i++) {
        free(copies->stages[i].name);
    }
    free(copies->stages);
    *copies = (struct run_copies){0};
}
