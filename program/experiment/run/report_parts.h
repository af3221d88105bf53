// SPDX-License-Identifier: GPL-3.0-or-later
//
// Parts of the page of a run that stand in files of their own. `words` is an empty scratch text and
// is left empty.
#ifndef RECOUP_EXPERIMENT_RUN_REPORT_PARTS_H
#define RECOUP_EXPERIMENT_RUN_REPORT_PARTS_H

#include "experiment/run/run.h"
#include "util/page.h"

#define REPORT_INDENT 12u // columns of the labels at the left

// How much of each list the page shows; the rest is counted.
struct report_limits {
    uint32_t failovers;
    uint32_t lost_rows; // at most REPORT_LOST_ROWS_MAX
    uint32_t findings;
};
#define REPORT_LOST_ROWS_MAX 20u

// Columns left for a bar when `taken` are used by the rest of the line; 0: too few for one.
uint32_t run_report_bar_room(const struct util_page *page, uint32_t taken);
// "1 file", "2 files".
void run_report_plural(struct util_text *text, uint64_t count, const char *noun);
// A warning if the scenario names no profile, because the default is not Flink; otherwise "".
const char *run_profile_warning(const struct scenario *scenario);
// A phase of an outage in words: "leader election".
const char *run_report_phase(enum model_phase phase);
// One wrapped paragraph behind a label.
void run_report_paragraph(struct util_page *page, const char *label, enum util_color color,
                          struct util_text *words);

// Lost work by cause and stage.
void run_report_lost_work(struct util_page *page, const struct run_view *run,
                          const struct report_limits *limits, struct util_text *words);
// The I/O of the event log.
void run_report_event_log(struct util_page *page, const struct run_view *run,
                          struct util_text *words);
// The heap that the run's settings need, with a warning if they do not fit.
void run_report_heap(struct util_page *page, const struct run_view *run, struct util_text *words);
// What storage faults and the capacity failed or delayed, and the faults that affected nothing.
void run_report_storage(struct util_page *page, const struct run_view *run,
                        const struct report_limits *limits, struct util_text *words);

#endif
