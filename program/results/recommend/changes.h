// SPDX-License-Identifier: GPL-3.0-or-later
//
// The options to paste after a sweep, placed in the user's files, and the known issues that remain.
#ifndef RECOUP_RESULTS_RECOMMEND_CHANGES_H
#define RECOUP_RESULTS_RECOMMEND_CHANGES_H

#include "results/recommend/choice/study.h"
#include "results/recommend/stored/outline.h"
#include "results/recommend/stored/sink_choice.h"

#define TRADEOFF_ALL_AXES UINT64_MAX
// Adds the changed Flink options of a set of axes to a plan, under the rule TUNING, and removes the
// plan's own values for them. Without a context, they have no place. Returns a SQLite code.
int tradeoff_add_options(const struct tradeoff *tradeoff, uint64_t axes,
                         const struct hazard_context *context, struct hazard_report *plan);

// A known issue that has a fix, and hits the current or the recommended point.
struct tradeoff_issue {
    struct hazard_finding finding;
    const struct survey_point *point; // the current one if that is hit
    uint32_t runs;
    bool is_fixed; // by the options of the sweep, which were simulated
    bool is_open;  // it remains with those options, and the advice does not withhold its fix
};

struct tradeoff_changes {        // must not be moved
    struct scenario original;    // from the user's files, if these have not changed since the sweep
    struct outline outline;      // otherwise from the database
    struct survey_review stored; // in place of both, for a sweep without an outline
    struct sim_arena arena;      // owns keys of the plan, and the texts of the outline
    struct hazard_context context;
    struct hazard_report plan;     // the sweep's fixes, the tuned options, then exempt errors
    struct tradeoff_issue *issues; // those of the current point first
    uint32_t n_issues;
    struct sink_choice sink;
    bool has_advised; // the plan has fixes that no point has
    bool has_files;   // the context is that of the user's files
};

// Frees the changes. Accepts zeroed ones.
void tradeoff_changes_release(struct tradeoff_changes *changes);

// Sets the issues of changes that have their plan. Returns a SQLite code.
int tradeoff_find_issues(struct tradeoff_changes *changes, const struct tradeoff *tradeoff);
// Writes the member "known_issues".
void tradeoff_issues_json(const struct tradeoff_changes *changes, const struct survey *survey,
                          struct results_json *json);

// Finds the options to paste. `known` is the context of the job that was swept, or NULL to look for
// its files. `today` is as in that struct. Returns a SQLite code. To be released in all cases.
int study_changes_init(struct tradeoff_changes *changes, const struct study *study,
                       const struct hazard_context *known, const char *today);

#endif
