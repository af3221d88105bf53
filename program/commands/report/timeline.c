// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/report/timeline.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <gsl/gsl_sort.h>

#include "database/rerun.h"
#include "database/statement.h"
#include "models/run.h"
#include "util/allocate.h"

#define EVENTS_MAX INT64_C(20000000) // of a run that is made again for a drawing: some seconds
#define TITLE_ROW 14                 // the height of a row of a title

// What an observer of a run gathers.
struct gathering {
    struct timeline_lane *lane;
    int64_t end_ns;
};

// --- which runs ----------------------------------------------------------------------------------

// The run of `seed` at a point; NULL.
static const struct run_observation *run_of(const struct grid_point *point, uint64_t seed)
{
    for (uint32_t i = 0; i < point->n_runs; i++) {
        if (point->runs[i].seed == seed) {
            return &point->runs[i];
        }
    }
    return NULL;
}

typedef bool pair_test(const struct run_observation *worst, const struct run_observation *best);

static bool has_failover(const struct run_observation *worst, const struct run_observation *best)
{
    (void)best;
    return worst->has_failover;
}

static bool have_finished(const struct run_observation *worst, const struct run_observation *best)
{
    return run_has_finished(worst) && run_has_finished(best);
}

// The run in the middle, by lost work, of those that both points have and that pass the test: of
// those that lose more at the worst point, where there are any.
static const struct run_observation *typical(const struct grid_point *worst,
                                             const struct grid_point *best, pair_test *is_shown)
{
    size_t room = (size_t)worst->n_runs + 1;
    double *lost = util_calloc(2 * room, sizeof(*lost)); // those that differ, then the others
    size_t *order = util_calloc(room, sizeof(*order));
    uint32_t *which = util_calloc(2 * room, sizeof(*which));
    const struct run_observation *found = NULL;
    uint32_t n[2] = {0, 0};

    for (uint32_t i = 0, j = 0; i < worst->n_runs; i++) {
        const struct run_observation *run = &worst->runs[i];
        double here = (double)run->costs[RUN_COST_LOST_WORK];

        while (j < best->n_runs && best->runs[j].seed < run->seed) {
            j++;
        }
        if (j < best->n_runs && best->runs[j].seed == run->seed && is_shown(run, &best->runs[j])) {
            uint32_t same = here > (double)best->runs[j].costs[RUN_COST_LOST_WORK] ? 0 : 1;

            lost[same * room + n[same]] = here;
            which[same * room + n[same]++] = i;
        }
    }
    if (n[0] + n[1] > 0) {
        uint32_t same = n[0] > 0 ? 0 : 1;

        gsl_sort_index(order, &lost[same * room], 1, n[same]);
        found = &worst->runs[which[same * room + order[n[same] / 2]]];
    }
    free(lost);
    free(order);
    free(which);
    return found;
}

// --- making a run again --------------------------------------------------------------------------

static void gather(void *context, const struct sim_trace_record *record)
{
    struct gathering *g = context;
    double width = (double)g->end_ns / TIMELINE_BINS;
    int64_t until = record->time_ns + record->duration_ns;
    enum timeline_work work;

    // Only attempts carry these arguments: subtask, attempt, master, lost, and perhaps copy.
    if (record->phase != SIM_TRACE_SPAN || record->track < MODEL_TRACK_WORKER ||
        record->args_count < 4) {
        return;
    }
    const bool is_lost = record->arg_values[3] != 0;

    work = run_is_copy(record)         ? (is_lost ? TIMELINE_COPY_LOST : TIMELINE_COPY_WON)
           : is_lost                   ? TIMELINE_LOST
           : record->arg_values[1] > 0 ? TIMELINE_AGAIN
                                       : TIMELINE_KEPT;
    run_copies_count(&g->lane->copies, record);
    for (uint32_t b = (uint32_t)fmin((double)record->time_ns / width, TIMELINE_BINS);
         b < TIMELINE_BINS; b++) {
        double from = fmax(b * width, (double)record->time_ns);
        double to = fmin((b + 1) * width, (double)until);

        if (to <= from) {
            break;
        }
        g->lane->slots[work][b] += (to - from) / width;
    }
}

static void keep_result(struct timeline_lane *lane, const struct model_result *result)
{
    lane->makespan_ns = result->makespan_ns;
    lane->outcome = model_result_outcome(result);
    lane->lost_ns = result->lost_ns;
    lane->n_outages = result->n_failovers;
    for (uint32_t i = 0; i < result->n_failovers && i < TIMELINE_OUTAGES_MAX; i++) {
        lane->outages[i].at_ns = result->failovers[i].at_ns;
        lane->outages[i].until_ns = result->failovers[i].at_ns + result->failovers[i].outage_ns;
    }
    for (uint32_t b = 0; b < TIMELINE_BINS; b++) {
        double sum = 0;

        for (uint32_t w = 0; w < TIMELINE_WORK; w++) {
            sum += lane->slots[w][b];
        }
        lane->slots_most = fmax(lane->slots_most, sum);
    }
}

static bool make_lane(const struct grid *grid, const struct run_observation *run, int64_t end_ns,
                      struct timeline_lane *lane, struct util_text *why)
{
    struct gathering gathering = {lane, end_ns};
    struct sim_trace observer = {gather, &gathering};
    struct model_result result = {.n_stages = 0};
    struct database_statement s;
    bool made = false;

    database_statement_init(&s, grid->database.connection,
                            "SELECT point.scenario, run.fingerprint, run.events FROM run JOIN point"
                            " ON point.id = run.point_id WHERE run.id = ?");
    database_statement_i64(&s, run->id);
    if (!database_statement_row(&s)) {
        util_text_add(why, "The run is not in the database any more.");
    } else if (sqlite3_column_int64(s.statement, 2) > EVENTS_MAX) {
        util_text_add(why, "The run is too long to simulate again for this chart.");
    } else {
        made = database_rerun(database_column_text(s.statement, 0), run->seed,
                              database_column_text(s.statement, 1), &observer, &result, why);
    }
    (void)database_statement_release(&s);
    if (made) {
        lane->seed = run->seed;
        keep_result(lane, &result);
    }
    model_result_release(&result);
    return made;
}

// When the later of two runs ends. The grid has that time only for a job that finishes. A hung run
// lasts until the time limit, which would leave the work of both runs a few pixels.
static bool read_end(const struct grid *grid, const struct run_observation *a,
                     const struct run_observation *b, int64_t *end_ns, struct util_text *why)
{
    struct database_statement s;

    database_statement_init(&s, grid->database.connection,
                            "SELECT max(CASE WHEN id IN (?, ?) AND job_faultless_makespan_ns > 0"
                            " THEN min(job_makespan_ns, 2 * job_faultless_makespan_ns)"
                            " ELSE job_makespan_ns END) FROM run WHERE id IN (?, ?)");
    database_statement_i64(&s, a->outcome == MODEL_OUTCOME_HUNG ? a->id : 0);
    database_statement_i64(&s, b->outcome == MODEL_OUTCOME_HUNG ? b->id : 0);
    database_statement_i64(&s, a->id);
    database_statement_i64(&s, b->id);
    *end_ns = database_statement_row(&s) ? sqlite3_column_int64(s.statement, 0) : 0;
    if (database_statement_release(&s) != SQLITE_OK || *end_ns <= 0) {
        util_text_add(why, "The database has no duration of the run.");
        return false;
    }
    return true;
}

bool timeline_make(struct timeline *timeline, const struct figure_focus *focus,
                   struct util_text *why)
{
    const struct grid *grid = focus->grid;
    const struct grid_point *worst = &grid->points[focus->contrast];
    const struct grid_point *best = &grid->points[focus->center];
    const struct run_observation *run = NULL;

    memset(timeline, 0, sizeof(*timeline));
    // Copies need no failover, and a run that hangs early shows none.
    if (worst->causes[MODEL_CAUSE_SPECULATION] > 0 || best->causes[MODEL_CAUSE_SPECULATION] > 0) {
        run = typical(worst, best, have_finished);
    }
    run = run != NULL ? run : typical(worst, best, has_failover);
    timeline->lanes[0].point = focus->contrast;
    timeline->lanes[1].point = focus->center;
    if (run == NULL) {
        util_text_add(why, worst->n_failover > 0
                               ? "The compared settings have no seed in common."
                               : "No run of the compared setting had a failover.");
        return false;
    }
    timeline->n_lanes = focus->contrast != focus->center ? 2 : 1;
    if (!read_end(grid, run, run_of(best, run->seed), &timeline->end_ns, why)) {
        return false;
    }
    for (uint32_t i = 0; i < timeline->n_lanes; i++) {
        const struct grid_point *point = &grid->points[timeline->lanes[i].point];

        if (!make_lane(grid, run_of(point, run->seed), timeline->end_ns, &timeline->lanes[i],
                       why)) {
            return false;
        }
    }
    return true;
}

void timeline_describe_copies(const struct timeline *timeline, const struct figure_focus *focus,
                              struct util_text *text)
{
    for (uint32_t i = 0; i < timeline->n_lanes; i++) {
        const struct timeline_lane *lane = &timeline->lanes[i];

        for (uint32_t k = 0; k < lane->copies.n_stages; k++) {
            figure_name_point(focus, lane->point, text);
            util_text_add(text, ", stage ");
            run_copies_describe(&lane->copies.stages[k], text);
            util_text_char(text, '\n');
        }
    }
}

void timeline_release(struct timeline *timeline)
{
    run_copies_release(&timeline->lanes[0].copies);
    run_copies_release(&timeline->lanes[1].copies);
}

// --- drawing -------------------------------------------------------------------------------------

static const char *const work_classes[TIMELINE_WORK] = {"kept", "rerun", "lost", "copy-won",
                                                        "copy-lost"};
static const char *const work_names[TIMELINE_WORK] = {"kept", "rerun", "lost", "copy won",
                                                      "copy lost"};

// One kind of work as an area upon those below it.
static void draw_area(struct drawing *drawing, const struct timeline_lane *lane,
                      const struct util_scale *x, const struct util_scale *y, uint32_t work)
{
    double xs[4 * TIMELINE_BINS];
    double ys[4 * TIMELINE_BINS];
    double width = x->high / TIMELINE_BINS;
    bool any = false;

    for (uint32_t b = 0; b < TIMELINE_BINS; b++) {
        double below = 0;
        uint32_t back = 4 * TIMELINE_BINS - 1 - 2 * b;

        for (uint32_t w = 0; w < work; w++) {
            below += lane->slots[w][b];
        }
        any = any || lane->slots[work][b] > 0;
        xs[2 * b] = xs[back] = util_scale_place(x, b * width);
        xs[2 * b + 1] = xs[back - 1] = util_scale_place(x, (b + 1) * width);
        ys[2 * b] = ys[2 * b + 1] = util_scale_place(y, below + lane->slots[work][b]);
        ys[back] = ys[back - 1] = util_scale_place(y, below);
    }
    if (any) {
        drawing_area(drawing, work_classes[work], xs, ys, 4 * TIMELINE_BINS, work_names[work]);
    }
}

static void draw_outages(struct drawing *drawing, const struct timeline_lane *lane,
                         const struct util_scale *x, double top, double bottom)
{
    for (uint32_t i = 0; i < lane->n_outages && i < TIMELINE_OUTAGES_MAX; i++) {
        const struct timeline_outage *outage = &lane->outages[i];
        double from = util_scale_place(x, (double)outage->at_ns);
        double to = util_scale_place(x, fmin((double)outage->until_ns, x->high));
        char words[64];
        char duration[UTIL_UNITS_SIZE];

        if ((double)outage->at_ns > x->high) {
            break;
        }
        (void)snprintf(words, sizeof(words), "outage %s",
                       util_duration(duration, outage->until_ns - outage->at_ns));
        drawing_box(drawing, "down", from, top, fmax(to - from, 1), bottom - top, words);
        if (to - from > (double)strlen(words) * DRAWING_CHARACTER) {
            drawing_text(drawing, "tick", (from + to) / 2, top + 12, DRAWING_MIDDLE, words);
        }
    }
}

// A title that is too long for one row gets a row for the name, so that its figures are not cut.
static void draw_title(struct drawing *drawing, const struct figure_focus *focus,
                       const struct timeline_lane *lane, double y)
{
    const uint32_t columns = (uint32_t)(drawing->width / DRAWING_CHARACTER);
    char lost[UTIL_UNITS_SIZE];
    char ends[UTIL_UNITS_SIZE];
    struct util_text result = {0};
    struct util_text row = {0};

    util_text_format(&result, "%s lost, %s after %s", util_slot_time(lost, lane->lost_ns),
                     lane->outcome == MODEL_OUTCOME_FAILED ? "fails"
                     : lane->outcome == MODEL_OUTCOME_HUNG ? "unfinished"
                                                           : "ends",
                     util_duration(ends, lane->makespan_ns));
    figure_name_point(focus, lane->point, &row);
    util_text_char(&row, ':');
    if (row.size + 1 + result.size > columns) {
        drawing_text_cut(drawing, "", 0, y - TITLE_ROW, DRAWING_START, util_text_string(&row),
                         columns);
        util_text_clear(&row);
    } else {
        util_text_char(&row, ' ');
    }
    util_text_add(&row, util_text_string(&result));
    drawing_text(drawing, "", 0, y, DRAWING_START, util_text_string(&row));
    util_text_release(&result);
    util_text_release(&row);
}

static void draw_lane(const struct timeline *timeline, const struct figure_focus *focus,
                      uint32_t index, struct drawing *drawing, const struct util_scale *x,
                      double top, double bottom)
{
    const struct timeline_lane *lane = &timeline->lanes[index];
    struct util_scale y;
    double end = util_scale_place(x, (double)lane->makespan_ns);
    double most = 0;

    for (uint32_t i = 0; i < timeline->n_lanes; i++) {
        most = fmax(most, timeline->lanes[i].slots_most);
    }
    util_scale_init(&y, MODEL_QUANTITY_COUNT, 0, most, false, 3);
    util_scale_span(&y, bottom, top);
    draw_title(drawing, focus, lane, top - 26);
    drawing_axis_y(drawing, &y, x->from, x->to, "slots in use");
    draw_outages(drawing, lane, x, top, bottom);
    for (uint32_t w = 0; w < TIMELINE_WORK; w++) {
        draw_area(drawing, lane, x, &y, w);
    }
    if (lane->makespan_ns <= timeline->end_ns) {
        drawing_line(drawing, "wait", end, top, end, bottom);
    }
}

// Returns the number of words.
static uint32_t list_legend(const struct timeline *timeline, const char **words)
{
    const bool has_copies =
        timeline->lanes[0].copies.n_stages > 0 || timeline->lanes[1].copies.n_stages > 0;
    const uint32_t n = has_copies ? TIMELINE_WORK : TIMELINE_COPY_WON;

    memcpy(words, work_names, n * sizeof(*words));
    words[n] = "outage";
    return n + 1;
}

static void draw_legend(const char *const *words, uint32_t n, struct drawing *drawing)
{
    struct drawing_legend legend;

    drawing_legend_begin(&legend, 0, 12);
    for (uint32_t i = 0; i < n; i++) {
        drawing_legend_add(drawing, &legend, 0, i + 1 < n ? work_classes[i] : "down", words[i]);
    }
}

void timeline_draw(const struct timeline *timeline, const struct figure_focus *focus,
                   struct drawing *drawing)
{
    double lane = drawing->width > 500 ? 130 : 110;
    const char *words[TIMELINE_WORK + 1];
    const uint32_t n_words = list_legend(timeline, words);
    double top = 72 + drawing_legend_height(drawing->width, words, n_words) -
                 drawing_legend_height(drawing->width, words, 1);
    double gap = 66;
    double bottom = top + timeline->n_lanes * lane + (timeline->n_lanes - 1) * gap;
    struct util_scale x;
    char label[200];
    char title[80];

    (void)snprintf(label, sizeof(label),
                   "Slots in use over time with seed %" PRIu64 ": work kept, rerun and lost%s",
                   timeline->lanes[0].seed, timeline->n_lanes > 1 ? ", for two settings" : "");
    util_scale_init(&x, MODEL_QUANTITY_DURATION, 0, (double)timeline->end_ns, false,
                    drawing->width > 500 ? 8 : 4);
    // The bins end with the longer run, not with the last tick.
    x.high = (double)timeline->end_ns;
    while (x.n_ticks > 1 && x.ticks[x.n_ticks - 1] > x.high) {
        x.n_ticks--;
    }
    util_scale_span(&x, 46, drawing->width - 14);
    drawing_begin(drawing, bottom + 46, label);
    draw_legend(words, n_words, drawing);
    for (uint32_t i = 0; i < timeline->n_lanes; i++) {
        double from = top + i * (lane + gap);

        draw_lane(timeline, focus, i, drawing, &x, from, from + lane);
    }
    (void)snprintf(title, sizeof(title), "time in one run, with seed %" PRIu64,
                   timeline->lanes[0].seed);
    drawing_axis_x(drawing, &x, bottom, bottom, title);
    drawing_end(drawing);
}
