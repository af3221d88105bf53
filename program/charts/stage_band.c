// SPDX-License-Identifier: GPL-3.0-or-later
#include "charts/stage_band.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "models/run.h"
#include "sim/arena.h"
#include "util/allocate.h"
#include "util/memory_limit.h"
#include "util/sort.h"

#define ROWS_MAX 6u
#define ROW 17.0
#define LETTER 7.4     // wider than the average, so that a name stays within its bar
#define LETTERS_MIN 3u // of a name that is worth showing

static void gather(void *context, const struct sim_trace_record *record)
{
    struct stage_band *band = context;

    // Only attempts carry these four arguments: subtask, attempt, master, lost.
    if (record->phase != SIM_TRACE_SPAN || record->track < MODEL_TRACK_WORKER ||
        record->args_count < 4) {
        return;
    }
    for (struct stage_bar *bar = band->bars; bar < band->bars + band->n_bars; bar++) {
        if (bar->name == record->name) {
            int64_t to_ns = record->time_ns + record->duration_ns;

            bar->from_ns = record->time_ns < bar->from_ns ? record->time_ns : bar->from_ns;
            bar->to_ns = to_ns > bar->to_ns ? to_ns : bar->to_ns;
            return;
        }
    }
}

static bool is_longer(const void *left, const void *right, const void *context)
{
    const struct stage_bar *a = left;
    const struct stage_bar *b = right;

    (void)context;
    return a->to_ns - a->from_ns > b->to_ns - b->from_ns;
}

static void assign_rows(struct stage_band *band)
{
    uint32_t n_placed = 0;

    util_sort(band->bars, band->n_bars, sizeof(*band->bars), is_longer, NULL);
    for (uint32_t i = 0; i < band->n_bars && band->bars[i].from_ns <= band->bars[i].to_ns; i++) {
        struct stage_bar bar = band->bars[i];
        bool is_taken[ROWS_MAX + 1] = {false};

        for (const struct stage_bar *other = band->bars; other < band->bars + n_placed; other++) {
            is_taken[other->row] |= other->from_ns < bar.to_ns && bar.from_ns < other->to_ns;
        }
        while (is_taken[bar.row]) {
            bar.row++;
        }
        if (bar.row == ROWS_MAX) {
            band->n_omitted++;
            continue;
        }
        band->n_rows = bar.row >= band->n_rows ? bar.row + 1 : band->n_rows;
        band->bars[n_placed++] = bar;
    }
    band->n_bars = n_placed;
}

int stage_band_make(struct stage_band *band, const struct model_config *config,
                    int64_t faultless_ns)
{
    struct sim_trace observer = {gather, band};
    struct model_run_options options = {.invariants = MODEL_INVARIANTS_OFF,
                                        .trace = &observer,
                                        .without_faults = config->n_faults == 0,
                                        .faultless_makespan_ns = faultless_ns};
    struct model_result result = {.n_stages = 0};
    struct sim_arena arena;

    *band =
        (struct stage_band){.bars = util_calloc((size_t)config->n_stages + 1, sizeof(*band->bars))};
    for (; band->n_bars < config->n_stages; band->n_bars++) {
        band->bars[band->n_bars] =
            (struct stage_bar){.name = config->stages[band->n_bars].name, .from_ns = INT64_MAX};
    }
    sim_arena_init(&arena, util_memory_share(1));
    int error = model_run(config, &options, &arena, &result);
    model_result_release(&result);
    sim_arena_release(&arena);
    assign_rows(band);
    return error;
}

double stage_band_height(const struct stage_band *band)
{
    return ROW * (band->n_rows + (band->n_omitted > 0 ? 1 : 0));
}

void stage_band_draw(const struct stage_band *band, struct drawing *drawing,
                     const struct util_scale *x, double top)
{
    char words[MODEL_NAME_MAX + 2 * UTIL_UNITS_SIZE + 64];

    drawing_text(drawing, "name", 0, top + 12, DRAWING_START, "stages");
    for (const struct stage_bar *bar = band->bars; bar < band->bars + band->n_bars; bar++) {
        double left = util_scale_place(x, (double)bar->from_ns);
        double width = util_scale_place(x, (double)bar->to_ns) - left;
        double y = top + ROW * bar->row;
        uint32_t letters = width > 4 ? (uint32_t)((width - 4) / LETTER) : 0;
        char from[UTIL_UNITS_SIZE];
        char to[UTIL_UNITS_SIZE];

        (void)snprintf(words, sizeof(words), "%s: %s to %s without a failure", bar->name,
                       util_duration(from, bar->from_ns), util_duration(to, bar->to_ns));
        drawing_box(drawing, "h2 bar", left, y, width > 1.5 ? width : 1.5, ROW - 1, words);
        if (letters >= LETTERS_MIN || letters >= strlen(bar->name)) {
            drawing_text_cut(drawing, "", left + 3, y + 12, DRAWING_START, bar->name, letters);
        }
    }
    if (band->n_omitted > 0) {
        (void)snprintf(words, sizeof(words), "and %" PRIu32 " shorter %s", band->n_omitted,
                       band->n_omitted == 1 ? "stage" : "stages");
        drawing_text(drawing, "note", x->from, top + ROW * band->n_rows + 12, DRAWING_START, words);
    }
}

void stage_band_release(struct stage_band *band)
{
    free(band->bars);
    memset(band, 0, sizeof(*band));
}
